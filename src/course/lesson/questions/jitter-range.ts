import type { QuestionMaker, Words } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** Which delay jitter may give. */
export const jitterRange: QuestionMaker = (seed) => {
  const { between, shuffled } = randomOf(seed);
  const base = 1000 * between(1, 5);
  const attempt = between(1, 4);
  const jitter = between(1, 2) / 4;
  const longest = 2 ** (attempt - 1) * base;
  const shortest = longest * (1 - jitter);
  const right = between(shortest, longest - 1);
  const tooShort = between(longest / 8, shortest - 1);
  // This one would be possible if jitter worked in both directions.
  const longer = between(longest + 1, longest * (1 + jitter));
  const doubled = between(1.5 * longest + 1, 2 * longest - 1);
  const delays = [right, tooShort, longer, doubled];
  return {
    kind: 'pick',
    prompt: `A BullMQ job uses exponential backoff with a base delay of ${base} ms and a jitter of ${jitter}. Attempt ${attempt} fails. Which of these delays is possible?`,
    given: delays.map((ms): Words => ['ZADD', 'delays', ms, `${ms} ms`]),
    hidesGiven: true,
    options: shuffled(delays).map((ms) => `${ms} ms`),
    feedback: {
      [`${tooShort} ms`]: `That is too short, because a jitter of ${jitter} leaves at least ${shortest} ms.`,
      [`${longer} ms`]: 'Some libraries add jitter or apply it in both directions, but BullMQ only subtracts it.',
      [`${doubled} ms`]: `That delay would only be possible after attempt ${attempt + 1}.`,
    },
    answer: (send) => elements(send('ZRANGEBYSCORE', 'delays', shortest, longest)),
    why: `Without jitter, the delay would be ${longest} ms. Jitter shortens it by up to ${100 * jitter}% and never lengthens it.`,
  };
};

import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Over how much time a jittered backoff spreads a crowd. */
export const widestSpread: QuestionMaker = (seed) => {
  const { between, shuffled } = randomOf(seed);
  const base = between(1, 3);
  // No two of them spread a crowd equally far.
  const backoffs = [
    { delay: 8 * base, jitter: 0 },
    { delay: between(1, 2) * base, jitter: 0.25 },
    { delay: 2 * base, jitter: 0.5 },
    { delay: 4 * base, jitter: between(1, 2) / 2 },
  ].map(({ delay, jitter }) => ({ ms: 1000 * delay * jitter, name: `${delay} s, jitter ${jitter}` }));
  return {
    kind: 'order',
    prompt: `A thousand \`${JOB_IDS[seed % JOB_IDS.length]}\` jobs fail in the same millisecond. Order these backoff settings by how widely they spread the retries.`,
    given: [],
    items: shuffled(backoffs.map(({ name }) => name)),
    ends: ['narrowest', 'widest'],
    answer(send) {
      for (const { ms, name } of backoffs) send('ZADD', 'spread', ms, name);
      return elements(send('ZRANGE', 'spread', 0, -1, 'WITHSCORES')).filter((_, index) => index % 2 === 0);
    },
    why: 'The retries are spread over a window of delay × jitter. With no jitter, they all arrive together, however long the delay is.',
  };
};

import { MAIL } from '#emq/keys.ts';
import { failJob } from '#emq/steps/attempt.ts';
import { list } from '#ui/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { FAILS_AT, makeActive } from './failing-job.ts';
import { delayJob } from './jobs.ts';
import { randomOf } from './random.ts';

/** The order of a delayed set in which one job is a retry. */
export const retryAmongDelayed: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [unlucky, ...others] = some(4, ['receipt', 'reminder', 'export', 'backup', 'webhook']) as [string, ...string[]];
  const [backoff = 0, ...waits] = shuffled([1, 2, 3, 4]).map((place) => 10 * place + between(0, 9));
  const delayed = others.map((id, index) => ({ id, wait: waits[index]! }));
  return {
    kind: 'order',
    prompt: `A queue has three delayed jobs: ${list(delayed.map(({ id, wait }) => `\`${id}\` is due in ${wait} s`))}. Now \`${unlucky}\` fails for the second time, with a fixed backoff of ${backoff} s. In what order do the four jobs come due?`,
    given: [
      ...delayed.flatMap(({ id, wait }) => delayJob({ id, priority: 0, due: FAILS_AT + 1000 * wait })),
      ...makeActive(unlucky, 1),
    ],
    items: shuffled([unlucky, ...others]),
    ends: ['first due', 'last due'],
    answer(send) {
      failJob(send, MAIL, { id: unlucky, tier: 0 }, FAILS_AT, () => 1000 * backoff);
      return elements(send('ZRANGE', MAIL.delayed, 0, -1));
    },
    why: 'A retry goes into the same sorted set as any other delayed job, so all four are ordered by due time.',
  };
};

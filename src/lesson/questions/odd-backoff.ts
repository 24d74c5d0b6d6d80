import { MAIL } from '#emq/keys.ts';
import { backoffDelay, type Backoff } from '#emq/backoff.ts';
import { failJob } from '#emq/steps/attempt.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { FAILS_AT, makeActive } from './failing-job.ts';
import { JOB_IDS } from './jobs.ts';

const KEYS = [MAIL.wait, MAIL.delayed, MAIL.failed, MAIL.active];
const BUILT_IN = new Set(['fixed', 'exponential']);

/** Which key holds a job whose backoff is not what it looks like. */
export const oddBackoff: QuestionMaker = (seed) => {
  const { between } = randomOf(seed);
  const id = JOB_IDS[seed % JOB_IDS.length]!;
  const delay = 1000 * between(1, 5);
  const backoffs: Backoff[] = [
    { type: 'exponential', delay },
    { type: 'exponential' },
    { type: 'exponantial', delay },
    { type: 'fixed' },
    { type: 'linear', delay },
  ];
  const backoff = backoffs[seed % backoffs.length]!;
  const written = backoff.delay === undefined ? '' : `, delay: ${delay}`;
  return {
    kind: 'pick',
    prompt: `\`${id}\` has \`attempts: 5, backoff: { type: '${backoff.type}'${written} }\`. The BullMQ worker has no custom backoff strategy. Where is the job after its first attempt fails?`,
    given: makeActive(id, 0),
    options: KEYS,
    answer(send) {
      // The worker computes the delay first: where it cannot, it sends nothing.
      if (BUILT_IN.has(backoff.type)) {
        const ms = backoffDelay(backoff, 1, { random: () => 0 });
        failJob(send, MAIL, { id, tier: 0 }, FAILS_AT, () => ms || 0);
      }
      return KEYS.filter((key) => send('EXISTS', key) === 1);
    },
    why: 'A `fixed` or `exponential` backoff sends the job to `delayed`, or straight to `wait` if `delay` is missing. Any other type makes the worker throw an error, which leaves the job in `active`.',
  };
};

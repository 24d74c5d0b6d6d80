import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** A stalled check recovers a job only if it is both marked and unlocked. */
export const recoveredJob: QuestionMaker = (seed) => {
  const { some, shuffled } = randomOf(seed);
  const ids = some(4, JOB_IDS);
  const [abandoned, marked, healthy] = shuffled(ids) as [string, string, string];
  return {
    kind: 'pick',
    prompt:
      'Four jobs are active, but only two still have locks. The `stalled` set holds the jobs marked by the previous stalled check. Which job does the next check move back to `wait`?',
    given: [
      ['RPUSH', 'active', ...ids],
      ['SADD', 'stalled', ...shuffled([abandoned, marked])],
      ...shuffled([marked, healthy]).map((id) => ['SET', `${id}:lock`, 'token']),
    ],
    options: ids,
    answer: (send) => ids.filter((id) => send('SISMEMBER', 'stalled', id) === 1 && send('EXISTS', `${id}:lock`) === 0),
    why: `Only \`${abandoned}\` is marked and has no lock. The other unlocked job will be marked by this check and recovered by the one after it.`,
  };
};

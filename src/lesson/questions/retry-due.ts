import { MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import { failJob } from '#emq/steps/attempt.ts';
import { clockTime } from '#ui/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { FAILS_AT, makeActive } from './failing-job.ts';
import { JOB_IDS } from './jobs.ts';

/** From which moment a backoff counts. */
export const retryDue: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [id] = some(1, JOB_IDS);
  const backoff = 60_000 * between(1, 5);
  const began = FAILS_AT - 1000 * between(5, 50);
  const added = began - 1000 * between(60, 200);
  return {
    kind: 'pick',
    prompt: `\`${id}\` was added at ${clockTime(added)}. A worker started it at ${clockTime(began)}, and it failed at ${clockTime(FAILS_AT)}. Its backoff is ${backoff / 60_000} min. When is the retry due?`,
    given: makeActive(id!, 0),
    options: shuffled([added, began, FAILS_AT]).map((ms) => clockTime(ms + backoff)),
    answer(send) {
      failJob(send, MAIL, { id: id!, tier: 0 }, FAILS_AT, () => backoff);
      return [clockTime(fireTime(Number(send('ZSCORE', MAIL.delayed, id!))))];
    },
    why: 'The backoff is counted from the moment the attempt failed, regardless of when the job was added or started.',
  };
};

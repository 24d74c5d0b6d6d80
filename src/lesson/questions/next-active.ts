import { MAIL } from '#emq/keys.ts';
import { prioritizedScore } from '#emq/scores.ts';
import { takeJob } from '#emq/steps/attempt.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

/** Which job a worker gets when jobs wait both with a priority and without one. */
export const nextActive: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(4, PRIORITY_JOB_IDS);
  const onWait = between(0, 3) === 0 ? 0 : between(1, 2);
  const given = ids.map((id, index): Words =>
    index < onWait
      ? ['LPUSH', MAIL.wait, id]
      : ['ZADD', MAIL.prioritized, prioritizedScore(between(1, 3), index + 1), id],
  );
  return {
    kind: 'pick',
    prompt: 'These commands add four jobs to an empty queue. Which job does a worker take first?',
    given: shuffled(given),
    options: ids,
    answer: (send) => [takeJob(send, MAIL)!.id],
    why: 'A worker takes the oldest job in `wait`. It only pops the smallest score from `prioritized` when `wait` is empty.',
  };
};

import { MAIL } from '#emq/keys.ts';
import { takeJob } from '#emq/steps/attempt.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { prioritizeJob } from './jobs.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

/** The arrival number after the set has been emptied: by the last pop, or by that and one pop more. */
export const counterAfterEmpty: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const jobs = some(between(2, 4), PRIORITY_JOB_IDS);
  const takes = jobs.length + between(0, 1);
  return {
    kind: 'number',
    prompt: `A new queue holds ${jobs.length} prioritized jobs. A worker asks for a job ${takes} times, and then you add another prioritized job. What arrival number does it get?`,
    given: jobs.flatMap((id, index) => prioritizeJob({ id, tier: 1, arrival: index + 1 })),
    label: 'Arrival number',
    answer(send) {
      for (let take = 0; take < takes; take++) takeJob(send, MAIL);
      return [String(send('INCR', MAIL.pc))];
    },
    why: 'Popping the last job doesn’t affect the counter. The numbers only restart at 1 if a worker asks again and finds the set empty.',
  };
};

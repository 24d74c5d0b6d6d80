import { MAIL } from '#emq/keys.ts';
import { takeJob } from '#emq/steps/attempt.ts';
import { promote } from '#emq/steps/promote.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { delayJob, prioritizeJob } from './jobs.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';

/** When a job that was promoted by name is its turn: at once, it is not. */
export const orderAfterPromote: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(4, TASK_IDS);
  const [first, second, ranked, promoted] = ids as [string, string, string, string];
  const tier = between(1, 3);
  const priority = between(0, 3);
  const described = priority === 0 ? 'no priority' : `priority ${priority}`;
  return {
    kind: 'order',
    prompt: `You call \`job.promote()\` on \`${promoted}\`, which has ${described}. \`${ranked}\` has priority ${tier}, and two jobs are in \`wait\`. In what order do the four jobs run?`,
    given: [
      ...delayJob({ id: promoted, priority, due: OPENS + between(1000, 90_000) }),
      ...shuffled([first, second]).map((id) => ['LPUSH', MAIL.wait, id]),
      ...prioritizeJob({ id: ranked, tier, arrival: 1 }),
    ],
    items: shuffled(ids),
    ends: ['first', 'last'],
    answer(send) {
      promote(send, MAIL, promoted);
      return ids.map(() => takeJob(send, MAIL)!.id);
    },
    why: 'Workers empty `wait` first, starting with the oldest job, and then take the lowest priority number. A promoted job joins the back of `wait`, or queues behind the other jobs with its priority.',
  };
};

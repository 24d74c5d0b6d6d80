import { MAIL } from '#emq/keys.ts';
import { addPrioritized } from '#emq/steps/add.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { prioritizeJob } from './jobs.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

/** Which priority puts a new job before two that wait: a smaller number than theirs, not the same. */
export const priorityToLead: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [mine, urgent, other] = some(3, PRIORITY_JOB_IDS) as [string, string, string];
  const tier = between(2, 9);
  const later = tier + between(2, 9);
  const options = shuffled([tier - 1, tier, later, later + 1]).map(String);
  return {
    kind: 'pick',
    prompt: `Two jobs are waiting: \`${urgent}\` with priority ${tier} and \`${other}\` with priority ${later}. Which priority would make a new job, \`${mine}\`, run before both?`,
    given: [[urgent, tier] as const, [other, later] as const].flatMap(([id, priority], index) =>
      prioritizeJob({ id, tier: priority, arrival: index + 1 }),
    ),
    options,
    answer(send) {
      const leads = (priority: string): boolean => {
        addPrioritized(send, MAIL, { id: mine, tier: Number(priority) });
        return elements(send('ZRANGE', MAIL.prioritized, 0, 0))[0] === mine;
      };
      return [options.find(leads)!];
    },
    why: 'Lower numbers run first. Matching the most urgent priority isn’t enough, because a new job lines up behind older jobs with the same priority.',
  };
};

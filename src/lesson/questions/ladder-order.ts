import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** The order in which four prioritized jobs leave. */
export const ladderOrder: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const ids = some(4, TASK_IDS);
  // The last job to arrive is always the most urgent, so the order of arrival is never the answer.
  const tiers = [3, between(1, 3), between(1, 3), 1];
  const jobs = ids.map((id, index) => ({ id, tier: tiers[index]!, arrival: index + 1 }));
  const listed = jobs.map(({ id, tier }) => `\`${id}\` (priority ${tier})`).join(', ');
  return {
    kind: 'order',
    prompt: `Four jobs are added in this order: ${listed}. Each score is priority × 100 + arrival number. In what order does \`ZPOPMIN\` return them?`,
    given: jobs.map(({ id, tier, arrival }) => ['ZADD', 'jobs', tier * 100 + arrival, id]),
    items: ids,
    ends: ['first', 'last'],
    answer: (send) => elements(send('ZRANGE', 'jobs', 0, -1)),
    why: 'The lowest priority number comes first. Jobs with the same priority come out in the order they were added.',
  };
};

import { delayedScores } from '#engine/queue/index.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** The order of jobs of which some are due in the same millisecond. */
export const delayedOrder: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(4, TASK_IDS);
  // Three share a millisecond, one is due just before it or just after.
  const apart = between(0, 1) * 2 + 1;
  const dueTimes = shuffled([apart, 2, 2, 2]);
  const scores = delayedScores(dueTimes);
  const listed = ids.map((id, index) => `\`${id}\` (due at ${dueTimes[index]} ms)`).join(', ');
  return {
    kind: 'order',
    prompt: `Four delayed jobs are added to a BullMQ queue in this order: ${listed}. How does the delayed set order them?`,
    given: ids.map((id, index) => ['ZADD', 'delayed', scores[index]!, id]),
    hidesGiven: true,
    items: ids,
    ends: ['first', 'last'],
    answer: (send) => elements(send('ZRANGE', 'delayed', 0, -1)),
    why: 'Jobs with earlier due times come first. Within a millisecond, each new job gets the next tie-breaker, so the jobs stay in insertion order.',
  };
};

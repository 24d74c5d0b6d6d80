import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { addDelayed, delayedJobs } from './delayed-jobs.ts';

/** How many of the ZREMs of workers that read the same jobs get 1. */
export const zremOnes: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const jobs = delayedJobs(random.between(2, 4), random);
  const workers = random.between(2, 3);
  const ids = jobs.map(({ id }) => id);
  const attempts = random.shuffled(Array.from({ length: workers }, () => ids).flat());
  const named = ids.map((id) => `\`${id}\``).join(', ');
  return {
    kind: 'number',
    prompt: `${workers === 2 ? 'Two' : 'Three'} workers have read the same due jobs: ${named}. Each worker sends one \`ZREM\` per job. How many of the ${attempts.length} commands return 1?`,
    given: addDelayed(jobs),
    label: 'Commands that return 1',
    answer: (send) => [String(attempts.filter((id) => send('ZREM', 'delayed', id) === 1).length)],
    why: 'A member can only be removed once. For each job, the first `ZREM` returns 1 and the rest return 0.',
  };
};

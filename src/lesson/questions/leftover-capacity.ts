import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';

/** How many low-priority jobs are left when they only get the capacity that high-priority jobs don't use. */
export const leftoverCapacity: QuestionMaker = (seed) => {
  const { between } = randomOf(seed);
  const high = between(2, 5);
  const spare = between(0, 2);
  const low = spare + between(2, 4);
  const minutes = 2 + (seed % 3);
  return {
    kind: 'number',
    label: 'Jobs waiting',
    prompt: `A queue with strict priorities starts empty. At the start of every minute, ${high} high-priority jobs and ${low} low-priority jobs arrive. The workers finish ${high + spare} jobs a minute. How many low-priority jobs are waiting at the end of ${minutes} minutes?`,
    given: Array.from({ length: minutes }, (_, minute) => [
      ['ZADD', 'jobs', ...batch(1, `high-${minute}`, high), ...batch(2, `low-${minute}`, low)],
      ['ZPOPMIN', 'jobs', high + spare],
    ]).flat(),
    answer: (send) => [String(send('ZCOUNT', 'jobs', 2, 2))],
    why: `After the high-priority jobs, the workers have time for ${spare || 'none'} of the ${low} low-priority jobs, so the backlog grows by ${low - spare} every minute.`,
  };
};

function batch(score: number, prefix: string, size: number): (number | string)[] {
  return Array.from({ length: size }, (_, index) => [score, `${prefix}-${index}`]).flat();
}

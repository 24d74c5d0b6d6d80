import type { QuestionMaker } from '../quiz/question.ts';
import { addDelayed, delayedJobs } from './delayed-jobs.ts';
import { randomOf } from './random.ts';

/** How many delayed jobs still run after Redis evicts some of the queue's keys. */
export const runsAfterEviction: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const jobs = delayedJobs(random.between(3, 5), random);
  const [first, second] = random.some(2, jobs).map(({ id }) => `job:${id}`);
  const isSetEvicted = seed % 3 === 0;
  const evicted = [first!, isSetEvicted ? 'delayed' : second!];
  return {
    kind: 'number',
    prompt: `A BullMQ queue has ${jobs.length} delayed jobs. Redis runs out of memory and evicts the keys \`${evicted[0]}\` and \`${evicted[1]}\`. Once all the due times have passed, how many jobs does the worker run?`,
    given: [...addDelayed(jobs), ...jobs.map(({ id }) => ['HSET', `job:${id}`, 'name', id])],
    label: 'Jobs that run',
    answer(send) {
      send('DEL', ...evicted);
      return [String(send('ZCARD', 'delayed'))];
    },
    why: isSetEvicted
      ? 'The worker finds jobs through the `delayed` set. Without it, even the jobs that still have a hash never run.'
      : 'Every id is still in `delayed`, so every job runs. The two jobs that lost their hashes run with empty data.',
  };
};

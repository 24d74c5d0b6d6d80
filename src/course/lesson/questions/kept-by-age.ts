import { list } from '#lib/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';

/** How many completed jobs an age limit leaves in a queue that has gone quiet. */
export const keptByAge: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const times = some(5, [10, 20, 30, 40, 50, 60, 70, 80, 90]).toSorted((a, b) => a - b);
  const last = times.at(-1)!;
  const age = between(1, 4) * 10 + 5;
  return {
    kind: 'number',
    prompt: `A worker has \`removeOnComplete: { age: ${age} }\`. It completes a job at ${list(times.map(String))} seconds after it starts, and then no more arrive. How many completed jobs are in Redis ${2 + (seed % 8)} hours later?`,
    given: [],
    label: 'Completed jobs',
    answer(send) {
      send('ZADD', 'completed', ...times.flatMap((time, index) => [time, `job-${index + 1}`]));
      send('ZREMRANGEBYSCORE', 'completed', '-inf', last - age);
      return [String(send('ZCARD', 'completed'))];
    },
    why: `BullMQ only checks the age limit when a job completes. The last check was at ${last} seconds, so every job that completed after ${last - age} seconds is still there.`,
  };
};

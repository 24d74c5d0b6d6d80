import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** How many jobs a worker finds due after an outage. */
export const dueAfterReconnect: QuestionMaker = (seed) => {
  const { some, between } = randomOf(seed);
  const back = 10 * between(2, 5);
  return {
    kind: 'number',
    prompt: `These scores are due times in seconds. The only worker loses its connection at 5 s and reconnects at ${back} s. How many jobs are ready for it to run at that moment?`,
    given: some(4, JOB_IDS).map((id, index) => ['ZADD', 'delayed', 10 * (index + 1) + between(1, 9), id]),
    label: 'Jobs ready to run',
    answer: (send) => [String(send('ZCOUNT', 'delayed', '-inf', back))],
    why: 'A job stays in Redis until a worker takes it, so every job that became due during the outage is still there.',
  };
};

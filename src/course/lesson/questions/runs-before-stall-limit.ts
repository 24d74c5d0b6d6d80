import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';

/** Stalls have their own counter, `stc`, and their own limit. */
export const runsBeforeStallLimit: QuestionMaker = (seed) => {
  const attempts = randomOf(seed).between(6, 10);
  const limit = (seed + 1) % 4;
  return {
    kind: 'number',
    label: 'Number of starts',
    prompt: `You add a job with \`attempts: ${attempts}\`, and your workers have \`maxStalledCount: ${limit}\`. The job crashes every worker that runs it. How many times does its handler start before the job fails?`,
    given: [],
    answer(send) {
      let stalls = 0;
      while (stalls <= limit) stalls = Number(send('HINCRBY', 'emq:mail:1', 'stc', 1));
      return [String(stalls)];
    },
    why: `Each crash adds 1 to the job’s stall counter. The job fails once the counter exceeds ${limit}, however many attempts it has left.`,
  };
};

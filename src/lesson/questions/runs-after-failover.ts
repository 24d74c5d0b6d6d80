import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Which job a promoted replica hands out first. */
export const runsAfterFailover: QuestionMaker = (seed) => {
  const { some, shuffled, between } = randomOf(seed);
  const ids = some(4, JOB_IDS);
  const [before, after, , added] = ids;
  const lowest = between(2, 6);
  return {
    kind: 'pick',
    prompt: `A replica copies these commands, then loses its link. On the primary, a worker pops and finishes \`${after}\`, and a producer adds \`${added}\` with score 1. After a failover, which job does \`ZPOPMIN\` return?`,
    given: [
      ['ZADD', 'jobs', ...ids.slice(0, 3).flatMap((id, index) => [lowest + index, id])],
      ['ZPOPMIN', 'jobs'],
    ],
    options: shuffled(ids),
    answer: (send) => elements(send('ZPOPMIN', 'jobs')).slice(0, 1),
    why: `The replica saw \`${before}\` being popped but missed everything after that, so \`${after}\` runs again and \`${added}\` is lost.`,
  };
};

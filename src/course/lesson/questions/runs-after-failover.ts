import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Which job a promoted replica hands out first. */
export const runsAfterFailover: QuestionMaker = (seed) => {
  const { some, shuffled, between } = randomOf(seed);
  const ids = some(4, JOB_IDS);
  const [before, after, next, added] = ids as [string, string, string, string];
  const lowest = between(2, 6);
  return {
    kind: 'pick',
    prompt: `A replica copies these commands, then loses its link. On the primary, a worker pops and finishes \`${after}\`, and a producer adds \`${added}\` with score 1. After a failover, which job does \`ZPOPMIN\` return?`,
    given: [
      ['ZADD', 'jobs', ...ids.slice(0, 3).flatMap((id, index) => [lowest + index, id])],
      ['ZPOPMIN', 'jobs'],
    ],
    options: shuffled(ids),
    feedback: {
      [before]: `The replica copied the pop that removed \`${before}\` before it lost its link.`,
      [next]: `That would be next if the replica knew that \`${after}\` had finished, but only the old primary did.`,
      [added]: `Only the old primary had \`${added}\`. It replied to the producer without waiting for the replica.`,
    },
    answer: (send) => elements(send('ZPOPMIN', 'jobs')).slice(0, 1),
    why: `The replica saw \`${before}\` being popped but missed everything after that, so \`${after}\` runs again and \`${added}\` is lost.`,
  };
};

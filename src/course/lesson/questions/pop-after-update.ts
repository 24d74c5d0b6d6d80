import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { elements } from './elements.ts';
import { randomOf } from './random.ts';

/** Which job is popped after a new score has moved one job to or from the head. */
export const popAfterUpdate: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(3, TASK_IDS);
  const [updated, lower, higher] = ids as [string, string, string];
  const [lowScore, highScore] = [between(3, 4), between(5, 6)];
  const [front, back] = [between(1, 2), between(7, 9)];
  const leavesHead = seed % 2 === 1;
  const [from, to] = leavesHead ? [front, back] : [back, front];
  return {
    kind: 'pick',
    prompt: 'Which job does `ZPOPMIN tasks` return?',
    given: [
      ...shuffled([
        ['ZADD', 'tasks', from, updated],
        ['ZADD', 'tasks', lowScore, lower],
        ['ZADD', 'tasks', highScore, higher],
      ]),
      ['ZADD', 'tasks', to, updated],
    ],
    options: ids,
    feedback: {
      [higher]: `\`ZPOPMIN\` takes the smallest score, and \`${lower}\` has a smaller one than \`${higher}\`.`,
      ...(leavesHead
        ? { [updated]: `A member has only one score, so \`${updated}\` is no longer in the set at ${from}.` }
        : { [lower]: `\`ZADD\` doesn’t ignore a member that is already in the set.` }),
    },
    answer: (send) => elements(send('ZPOPMIN', 'tasks')).slice(0, 1),
    why: `The last \`ZADD\` changes the score of \`${updated}\` from ${from} to ${to}, and \`ZPOPMIN\` takes the job that now has the smallest score.`,
  };
};

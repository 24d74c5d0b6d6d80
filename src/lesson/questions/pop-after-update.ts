import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Which job is popped after one of three has been given a new score. */
export const popAfterUpdate: QuestionMaker = (seed) => {
  const { some } = randomOf(seed);
  const ids = some(3, JOB_IDS);
  const scores = some(4, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
  return {
    kind: 'pick',
    prompt: 'Which job does `ZPOPMIN tasks` return?',
    given: scores.map((score, index) => ['ZADD', 'tasks', score, ids[index % ids.length]!]),
    options: ids,
    answer: (send) => elements(send('ZPOPMIN', 'tasks')).slice(0, 1),
    why: `The last \`ZADD\` changes the score of \`${ids[0]}\` from ${scores[0]} to ${scores[3]}, and \`ZPOPMIN\` takes the job that now has the smallest score.`,
  };
};

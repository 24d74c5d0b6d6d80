import { list } from '#lib/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

/** Which high-priority jobs overtake a low-priority job under ageing. */
export const ageingOrder: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [low, ...others] = some(4, PRIORITY_JOB_IDS) as [string, ...string[]];
  const arrival = between(2, 15);
  const penalty = 10 * between(2, 4);
  const score = arrival + penalty;
  const offsets = [-between(8, 15), between(1, 6) * (between(0, 1) ? 1 : -1), between(8, 15)];
  const high = others.map((id, index) => ({ id, minute: score + offsets[index]! }));
  const arrivals = list(high.map(({ id, minute }) => `\`${id}\` at minute ${minute}`));
  return {
    kind: 'order',
    prompt: `A queue scores each job by the minute it arrives, plus ${penalty} if it has low priority. The low-priority job \`${low}\` arrives at minute ${arrival}. Three high-priority jobs follow: ${arrivals}. If all four are still waiting, in what order will they run?`,
    given: [['ZADD', 'jobs', score, low], ...high.map(({ id, minute }) => ['ZADD', 'jobs', minute, id])],
    hidesGiven: true,
    items: shuffled([low, ...others]),
    ends: ['first', 'last'],
    answer: (send) => elements(send('ZRANGE', 'jobs', 0, -1)),
    why: `The score of \`${low}\` is ${arrival} + ${penalty} = ${score}, so only high-priority jobs that arrive before minute ${score} overtake it.`,
  };
};

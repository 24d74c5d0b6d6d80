import { BOARD } from '#course/figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { NAMES } from './players.ts';
import { randomOf } from './random.ts';

/** The order of a board whose scores hold the time, too. */
export const earlierFirst: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const most = between(60, 99);
  const minutes = some(4, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
  const points = shuffled([most, most, most, most - between(1, 3)]);
  const all = some(4, NAMES).map((name, index) => ({ name, points: points[index]!, minute: minutes[index]! }));
  const reached = all.map((player) => `\`${player.name}\` reached ${player.points} points at minute ${player.minute}`);
  return {
    kind: 'order',
    prompt: `A leaderboard stores each score as points × 100 + (99 − minute). ${reached.slice(0, -1).join(', ')} and ${reached.at(-1)}. How are they ranked, highest score first?`,
    given: all.map((player) => ['ZADD', BOARD, 100 * player.points + (99 - player.minute), player.name]),
    hidesGiven: true,
    items: all.map(({ name }) => name),
    ends: ['top', 'bottom'],
    answer: (send) => elements(send('ZRANGE', BOARD, 0, -1, 'REV')),
    why: 'Points matter most, because one point is worth more than any head start. The time is subtracted, so when points are tied, the player who got there first has the higher score.',
  };
};

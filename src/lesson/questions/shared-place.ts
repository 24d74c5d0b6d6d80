import { BOARD } from '#figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { NAMES } from './players.ts';
import { randomOf } from './random.ts';

/** The place of a player whose equals share it. */
export const sharedPlace: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const names = some(6, NAMES);
  const most = between(70, 99);
  // Two or three groups of equals, a few points apart.
  const groups = shuffled([0, 0, 1, 1, 2, between(0, 2)]);
  const points = (index: number): number => most - 7 * groups[index]!;
  const asked = groups.findIndex((group) => group === between(1, 2) || group === 1);
  const name = names[asked]!;
  return {
    kind: 'number',
    prompt: `On this leaderboard, the highest score ranks 1st and tied players share a rank (1, 2, 2, 4). What is \`${name}\`’s rank?`,
    given: names.map((player, index) => ['ZADD', BOARD, points(index), player]),
    label: 'Rank',
    answer: (send) => [String(1 + Number(send('ZCOUNT', BOARD, `(${points(asked)}`, '+inf')))],
    why: 'Count the players with strictly more points, then add 1. Players with the same score don’t affect each other’s rank.',
  };
};

import { BOARD } from '#figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { addPlayers, players } from './players.ts';
import { randomOf } from './random.ts';

/** The order of a board after one player has scored. */
export const boardAfterScore: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const { between, shuffled } = random;
  const all = players(4, random);
  const { name } = all[between(1, 3)]!;
  // An odd number: nobody ties.
  const gain = 2 * between(3, 12) + 1;
  return {
    kind: 'order',
    prompt: `\`${name}\` scores another ${gain} points. What order is the leaderboard in now?`,
    given: addPlayers(shuffled(all)),
    items: shuffled(all.map((player) => player.name)),
    ends: ['most points', 'fewest points'],
    answer(send) {
      send('ZINCRBY', BOARD, gain, name);
      return elements(send('ZRANGE', BOARD, 0, -1, 'REV'));
    },
    why: 'Redis moves a member to its new position as soon as its score changes. The other players stay in the same order.',
  };
};

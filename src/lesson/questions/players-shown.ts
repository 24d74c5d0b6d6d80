import { BOARD } from '#figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { addPlayers, players } from './players.ts';
import { randomOf } from './random.ts';

/** How many players a page shows whose range is held to 0. */
export const playersShown: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const { between } = random;
  const all = players(7, random);
  const rank = between(0, 6);
  const side = between(1, 3);
  const first = Math.max(rank - side, 0);
  return {
    kind: 'number',
    prompt: `\`${all[rank]!.name}\` is at rank ${rank} on a leaderboard of seven players. How many players does \`ZRANGE board ${first} ${rank + side} REV\` return?`,
    given: addPlayers(all),
    label: 'Players',
    answer: (send) => [String(elements(send('ZRANGE', BOARD, first, rank + side, 'REV')).length)],
    why: 'Ranks start at 0, and a range includes both ends. If it extends past the last player, Redis simply stops there.',
  };
};

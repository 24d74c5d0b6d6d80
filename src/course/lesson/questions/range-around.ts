import { BOARD } from '#course/figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { addPlayers, players } from './players.ts';
import { randomOf } from './random.ts';

const NOBODY = 'nobody';

/** Who is in a range of ranks that may begin before the first. */
export const rangeAround: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const { between, shuffled } = random;
  const all = players(6, random);
  const names = all.map(({ name }) => name);
  const rank = between(0, 3);
  const side = between(1, 2);
  const first = rank - side;
  const said = (from: number, to: number): string => names.slice(Math.max(from, 0), to + 1).join(', ');
  const feedback =
    first < 0
      ? { [said(first, rank + side)]: `Redis doesn’t treat ${first} as 0. It counts back from the last player.` }
      : { [NOBODY]: 'Neither index is negative here, so the start comes before the stop.' };
  return {
    kind: 'pick',
    prompt: `\`${names[rank]}\` is at rank ${rank} on this leaderboard. Which players does \`ZRANGE board ${first} ${rank + side} REV\` return?`,
    given: addPlayers(all),
    options: shuffled([...new Set([said(first, rank + side), said(rank, rank + side), NOBODY, said(0, 3)])]),
    feedback,
    answer: (send) => [elements(send('ZRANGE', BOARD, first, rank + side, 'REV')).join(', ') || NOBODY],
    why: 'Ranks start at 0, and a range includes both ends. A negative index counts back from the last player, so it can put the start after the stop and make the range empty.',
  };
};

import { BOARD } from '#course/figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { addPlayers, players } from './players.ts';
import { randomOf } from './random.ts';

/** How many ranks one write changes. */
export const ranksChanged: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const { between } = random;
  const all = players(6, random);
  const { name } = all[between(2, 5)]!;
  const gain = 2 * between(4, 20) + 1;
  return {
    kind: 'number',
    prompt: `One \`ZINCRBY\` gives \`${name}\` another ${gain} points. How many of the six players end up with a different rank?`,
    given: addPlayers(all),
    label: 'Players',
    answer(send) {
      const before = elements(send('ZRANGE', BOARD, 0, -1, 'REV'));
      send('ZINCRBY', BOARD, gain, name);
      const after = elements(send('ZRANGE', BOARD, 0, -1, 'REV'));
      return [String(after.filter((player, rank) => before[rank] !== player).length)];
    },
    why: 'When one player overtakes others, that player moves up and each of the others moves down. It takes only one write, because Redis calculates ranks when you read them.',
  };
};

import { BOARD } from '#figures/shared/data/players.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { NAMES } from './players.ts';
import { randomOf } from './random.ts';

/** What a board keeps of three results. */
export const keptPoints: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [player] = some(1, NAMES);
  const low = 10 * between(1, 3);
  const [first, ...results] = shuffled([low, low + 10, low + 30]);
  const writes: readonly Words[] = [
    ['ZADD', BOARD],
    ['ZADD', BOARD, 'GT'],
    ['ZADD', BOARD, 'LT'],
    ['ZINCRBY', BOARD],
  ];
  const write = writes[between(0, 3)]!;
  return {
    kind: 'number',
    prompt: `\`${player}\` has ${first} points, then scores ${results.join(' and ')} in the next two games. You save each result with \`${write.join(' ')}\`. What score ends up on the leaderboard?`,
    given: [['ZADD', BOARD, first!, player!]],
    label: 'Points',
    answer(send) {
      for (const points of results) send(...write, points, player!);
      return [String(send('ZSCORE', BOARD, player!))];
    },
    why: 'Plain `ZADD` keeps the latest result, `GT` keeps the highest and `LT` keeps the lowest. `ZINCRBY` adds them all up.',
  };
};

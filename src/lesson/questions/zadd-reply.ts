import { BOARD } from '#figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { NAMES } from './players.ts';
import { randomOf } from './random.ts';

/** What ZADD counts. */
export const zaddReply: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [player, newcomer] = some(2, NAMES) as [string, string];
  const points = between(50, 90);
  const next = points + between(1, 9) * (between(0, 1) === 0 ? 1 : -1);
  const options = some(1, [[], ['CH'], ['GT'], ['GT', 'CH'], ['XX', 'CH'], ['NX']])[0]!;
  const command = ['ZADD', BOARD, ...options, next, player, between(10, 40), newcomer] as const;
  return {
    kind: 'pick',
    prompt: `\`${player}\` has ${points} points, and \`${newcomer}\` isn’t on the leaderboard. What does \`${command.join(' ')}\` return?`,
    given: [['ZADD', BOARD, points, player]],
    options: ['0', '1', '2'],
    answer(send) {
      const reply = send(...command);
      send('ZRANGE', BOARD, 0, -1, 'WITHSCORES');
      return [String(reply)];
    },
    why: '`ZADD` returns the number of members it added, and `CH` makes it count updated scores too. `XX` prevents additions, `NX` prevents updates, and `GT` only prevents a score from going down.',
  };
};

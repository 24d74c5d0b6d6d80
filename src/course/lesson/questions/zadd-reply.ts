import { BOARD } from '#course/figures/shared/data/players.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { addPlayers, NAMES } from './players.ts';
import { randomOf } from './random.ts';

const UPDATES_DONT_COUNT = 'The scores are saved, but without `CH`, an update isn’t counted.';
const COUNTS_CHANGES = 'With `CH`, the reply counts every player whose score was added or changed.';
const CHECK_EACH_SCORE = 'Take the players one at a time. `GT` skips a lower score, and `CH` counts the others.';

/** What ZADD counts. */
export const zaddReply: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [first, second, newcomer] = some(3, NAMES) as [string, string, string];
  const known = [first, second].map((name) => ({ name, points: 10 * between(3, 9) }));
  const hasNewcomer = between(0, 2) === 0;
  const results = known.flatMap(({ name, points }) => [
    points + 5 * some(1, [-2, -1, 1, 2])[0]!,
    hasNewcomer && name === second ? newcomer : name,
  ]);
  const options: readonly string[] = some(1, [[], [], ['CH'], ['GT', 'CH']])[0]!;
  const command = ['ZADD', BOARD, ...options, ...results] as const;
  const withOptions = options.includes('GT') ? CHECK_EACH_SCORE : COUNTS_CHANGES;
  return {
    kind: 'pick',
    prompt: `The leaderboard has only these two players. What does \`${command.join(' ')}\` return?`,
    given: addPlayers(known),
    options: ['0', '1', '2'],
    feedback:
      options.length > 0
        ? { 0: withOptions, 1: withOptions, 2: withOptions }
        : {
            ...(hasNewcomer
              ? { 0: `\`${newcomer}\` wasn’t on the leaderboard, and a new member always counts.` }
              : { 1: 'The reply is a count of new members, not a sign of success.' }),
            2: UPDATES_DONT_COUNT,
          },
    answer(send) {
      const reply = send(...command);
      send('ZRANGE', BOARD, 0, -1, 'WITHSCORES');
      return [String(reply)];
    },
    why: '`ZADD` returns the number of members it added, and `CH` makes it count changed scores too. `GT` stops a score from going down, but still adds new members.',
  };
};

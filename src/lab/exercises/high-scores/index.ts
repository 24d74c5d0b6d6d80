import { expectNone, patch, type Exercise } from '../exercise.ts';
import starter from './board.js?raw';
import harness from './game.js?raw';

interface Round {
  readonly player: string;
  readonly points: number;
  /** Names separated by spaces. Missing if the board did not reply. */
  readonly ranking?: string;
}

export const exercise: Exercise<readonly Round[]> = {
  title: 'The champion drops down the leaderboard',
  symptom: 'Players lose their rank after one bad game. Others are overtaken by someone who only equalled their score.',
  goal: 'Rank players by their best result, and break ties by who got there first. The ranking must survive a restart halfway through.',
  hints: [
    'There are two bugs. First, `ZADD` overwrites a better score unless you give it an option.',
    'Redis breaks ties by name. Pack `playedAt` into the score below the points, so that an earlier time gives a higher score.',
  ],
  starter: { name: 'board.js', source: starter },
  solution: patch(starter, [
    "await redis.zadd('board', points, player);",
    "const score = points * 2 ** 32 + (2 ** 32 - 1 - playedAt);\n  await redis.zadd('board', 'GT', score, player);",
  ]),
  explanation:
    '`GT` keeps each player’s highest score. Subtracting the time makes the earlier of two equal results the higher one, so players also keep their rank when they equal their own best.',
  harness: { name: 'game.js', source: harness },
  settings: () => ({
    duration: 62_000,
    faults: [
      { kind: 'kill', process: 'board.js', at: 31_200 },
      { kind: 'start', process: 'board.js', at: 31_500 },
    ],
  }),
  judge: (rounds) => [
    expectNone(
      rounds.flatMap((_, index) => describeMistake(rounds.slice(0, index + 1)) ?? []),
      `The ranking was right after all ${rounds.length} rounds.`,
      (mistake, count) => `The ranking was wrong after ${count} of ${rounds.length} rounds. ${mistake}`,
    ),
  ],
};

/** Says what is wrong with the ranking after the last of these rounds, if anything. */
function describeMistake(rounds: readonly Round[]): string | undefined {
  const { player, points, ranking } = rounds.at(-1)!;
  // The sort is stable, so the earlier of two equal results stays ahead.
  const best = rounds
    .toSorted((a, b) => b.points - a.points)
    .filter((round, _, sorted) => round === sorted.find((other) => other.player === round.player));
  if (ranking === best.map((round) => round.player).join(' ')) return undefined;
  const expected = best.map((round) => `\`${round.player}\` (${round.points})`).join(', ');
  return `When \`${player}\` scored ${points} in round ${rounds.length}, you returned ${ranking ? `\`${ranking}\`` : 'nothing'}. It should be ${expected}.`;
}

import { formatDuration } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import { expectNone, patch, SEEDS, type LessonExercise } from '../exercise.ts';
import starter from './board.js?raw';
import harness from './game.js?raw';

interface Round {
  readonly player: string;
  readonly points: number;
  /** In Unix seconds. */
  readonly playedAt: number;
  /** Names separated by spaces. Missing if the board did not reply. */
  readonly ranking?: string;
}

const TEN_YEARS = 3650 * 86_400_000;

export const exercise: LessonExercise<readonly Round[]> = {
  title: 'The champion drops down the leaderboard',
  symptom: 'Players lose their rank after one bad game. Others are overtaken by someone who only equalled their score.',
  conditions: 'The check’s results span ten years, although some are only a second apart.',
  goals: [
    'After each result, rank all the players by their best result.',
    'Break ties by who got there first.',
    'Keep the ranking through a restart halfway through.',
  ],
  hints: [
    'There are two bugs. First, `ZADD` overwrites a better score unless you give it an option.',
    'Redis breaks ties by name. Pack `playedAt` into the score below the points, so that an earlier time gives a higher score.',
    'One point must be worth more than any difference in time. How many seconds are there in ten years?',
  ],
  starter: { name: 'board.js', source: starter },
  solution: patch(starter, [
    "await redis.zadd('board', points, player);",
    "const score = points * 2 ** 32 + (2 ** 32 - 1 - playedAt);\n  await redis.zadd('board', 'GT', score, player);",
  ]),
  explanation:
    '`GT` keeps each player’s highest score. Subtracting the time makes the earlier of two equal results the higher one, so players also keep their rank when they equal their own best. The 32 bits below the points hold 136 years of seconds but only 50 days of milliseconds, after which the time would outweigh a point.',
  harness: { name: 'game.js', source: harness },
  trials: SEEDS.map((seed) => ({
    seed,
    duration: 170_000,
    faults: [
      { kind: 'kill', process: 'board.js', at: 31_200 },
      { kind: 'start', process: 'board.js', at: 31_500 },
      // The board's own clock covers the ten years too, so that a score based on `Date.now()` needs as much room.
      { kind: 'skew', process: 'board.js', at: 31_300, ms: TEN_YEARS },
    ],
  })),
  coverage:
    'Ten years of results in each run, with one restart and a different number of players, up to 60. We didn’t try two results in the same second.',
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
  const expected = best.map((round) => round.player);
  if (ranking === expected.join(' ')) return undefined;
  const when = `When ${code(player)} scored ${points} in round ${rounds.length}`;
  const names = ranking?.split(' ') ?? [];
  if (names.toSorted().join() !== expected.toSorted().join())
    return `${when}, you returned ${ranking ? code(ranking) : 'nothing'}. It should be ${code(expected.join(' '))}.`;
  const rank = names.findIndex((name, index) => name !== expected[index]);
  const [ahead, behind] = [best[expected.indexOf(names[rank]!)]!, best[rank]!];
  return `${when}, you ranked ${code(ahead.player)} above ${code(behind.player)}. ${compareResults(behind, ahead)}`;
}

function compareResults(better: Round, worse: Round): string {
  const gap = formatDuration(Math.abs(better.playedAt - worse.playedAt) * 1000, 'rough');
  const when = `${gap} ${better.playedAt < worse.playedAt ? 'earlier' : 'later'}`;
  return better.points === worse.points
    ? `Both have a best of ${better.points}, but ${code(better.player)} got there ${when}.`
    : `The best that ${code(worse.player)} has scored is ${worse.points}, and ${code(better.player)} scored ${better.points} in a game ${when}.`;
}

import { scoredMembers, type ScoredMember, type Send } from '#redis/index.ts';
import { oneOf, whole, type ActionContext, type Frame, type Result, type Scenario } from '#replay/index.ts';
import { code } from '#ui/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { BOARD } from '../shared/data/players.ts';
import { packPoints, unpackPoints } from './packed.ts';

/** What a board keeps: the latest result, the best, the total, or the best with its timestamp. */
export type Rule = 'last' | 'best' | 'sum' | 'earliest';

export interface ScoreUpdateState {
  readonly rule: Rule;
  /** Indexes into `RESULTS`, in the order written. */
  readonly written: readonly number[];
  /** The board under each rule, leader first. */
  readonly boards: Readonly<Record<Rule, readonly ScoredMember[]>>;
}

export type ScoreUpdateActions = {
  write: readonly [result: number];
  rule: readonly [Rule];
};

interface GameResult {
  readonly player: string;
  readonly points: number;
  /** Unix time in s. */
  readonly at: number;
}

/** Oldest first, a minute apart. */
export const RESULTS: readonly GameResult[] = (
  [
    ['ann', 90],
    ['bob', 70],
    ['cat', 60],
    ['ann', 50],
    ['bob', 90],
    ['cat', 65],
    ['cat', 60],
  ] as const
).map(([player, points], index) => ({ player, points, at: OPENS / 1000 + 60 * index }));
/** How many results are already written at the start. */
const AT_START = 3;

function write(send: Send, rule: Rule, { player, points, at }: GameResult, key = BOARD): void {
  if (rule === 'last') send('ZADD', key, points, player);
  else if (rule === 'best') send('ZADD', key, 'GT', points, player);
  else if (rule === 'sum') send('ZINCRBY', key, points, player);
  else send('ZADD', key, 'GT', packPoints(points, at), player);
}

/** The points encoded in a score. */
export function pointsIn(score: number, rule: Rule): number {
  return rule === 'earliest' ? unpackPoints(score).points : score;
}

function writeResult(
  { state, send, prepare }: ActionContext<ScoreUpdateState>,
  number: number,
): Result<ScoreUpdateState> {
  const { rule, written } = state;
  const result = RESULTS[number]!;
  const { player, points } = result;
  if (written.includes(number)) return { state, sentence: 'That result has already been written.' };
  write(send, rule, result);
  const after = [...written, number];
  const boards = compareRules(prepare, after);
  const kept = (name: Rule): number => boards[name].find(({ member }) => member === player)!.score;
  return {
    state: { rule, written: after, boards },
    sentence: `${code(player)} scores ${points}. Plain ${code('ZADD')} stores ${kept('last')}, ${code('GT')} keeps ${kept('best')} and ${code('ZINCRBY')} makes it ${kept('sum')}.`,
  };
}

/** Rebuilds the board under another rule. */
function changeRule({ state, send, prepare }: ActionContext<ScoreUpdateState>, rule: Rule): Result<ScoreUpdateState> {
  prepare('DEL', BOARD);
  for (const number of state.written) write(send, rule, RESULTS[number]!);
  const players = prepare('ZRANGE', BOARD, 0, -1, 'REV') as string[];
  return { state: { ...state, rule }, sentence: `Ranked by ${DESCRIPTIONS[rule]}, ${code(players[0]!)} leads.` };
}

const DESCRIPTIONS: Readonly<Record<Rule, string>> = {
  last: 'latest result',
  best: 'best result',
  sum: 'total points',
  earliest: 'best result, earliest first',
};

/** Builds every rule's board in a temporary key. */
function compareRules(send: Send, written: readonly number[]): ScoreUpdateState['boards'] {
  const key = `${BOARD}:preview`;
  const build = (rule: Rule): ScoredMember[] => {
    for (const number of written) write(send, rule, RESULTS[number]!, key);
    const members = scoredMembers(send('ZRANGE', key, 0, -1, 'REV', 'WITHSCORES'));
    send('DEL', key);
    return members;
  };
  return { last: build('last'), best: build('best'), sum: build('sum'), earliest: build('earliest') };
}

const isComplete = ({ state }: Frame<ScoreUpdateState>): boolean => state.written.length === RESULTS.length;

/** Whether every player's score is their personal best. */
function areBest({ state, keys }: Frame<ScoreUpdateState>): boolean {
  return keys.sortedSet(BOARD).every(({ member, score }) => {
    const results = RESULTS.filter(({ player }) => player === member).map(({ points }) => points);
    return pointsIn(score, state.rule) === Math.max(...results);
  });
}

/** The same game results written under four rules. */
export const scoreUpdate: Scenario<ScoreUpdateState, ScoreUpdateActions> = {
  id: 'score-update',
  watch: () => [BOARD],
  start({ send, prepare }) {
    const written = [...RESULTS.keys()].slice(0, AT_START);
    for (const number of written) write(send, 'last', RESULTS[number]!);
    return {
      state: { rule: 'last', written, boards: compareRules(prepare, written) },
      sentence: 'After one game each, the boards agree. Then `ann` has a bad game.',
    };
  },
  actions: {
    write: { params: [whole(0, RESULTS.length - 1)], run: writeResult },
    rule: {
      params: [oneOf({ last: 'Latest', best: 'Best', sum: 'Total', earliest: 'Best + time' })],
      run: changeRule,
    },
  },
  goals: [
    {
      name: 'best',
      text: 'Write every result, then tap a high-score board.',
      isReached: (frame) => isComplete(frame) && areBest(frame),
    },
    {
      name: 'earliest',
      text: 'Write all seven results and make `ann` win.',
      isReached: (frame) => isComplete(frame) && areBest(frame) && frame.keys.sortedSet(BOARD).at(-1)!.member === 'ann',
    },
  ],
};

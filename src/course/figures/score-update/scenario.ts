import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { BOARD } from '../shared/data/players.ts';
import { packPoints, unpackPoints } from './packed.ts';

/**
 * What a board keeps: the latest result, the best, the total, or the best with its minute. `earliest` packs a Unix
 * timestamp instead of the minute, and only links use it.
 */
export type Rule = 'last' | 'best' | 'sum' | 'timed' | 'earliest';

export interface ScoreUpdateState {
  readonly rule: Rule;
  /** The reader can change the points of the latest one. */
  readonly results: readonly GameResult[];
  /** Indexes into `results`, in the order written. */
  readonly written: readonly number[];
  /** The board under each rule, leader first. */
  readonly boards: Readonly<Record<Rule, readonly ScoredMember[]>>;
  /** The same boards before the latest write. */
  readonly before: ScoreUpdateState['boards'];
}

export type ScoreUpdateActions = {
  write: readonly [result: number];
  rule: readonly [Rule];
  points: readonly [number];
  again: readonly [];
};

interface GameResult {
  readonly player: string;
  readonly points: number;
  /** Unix time in s. */
  readonly at: number;
}

/** The contest's start in Unix seconds, and its length. */
const START = OPENS / 1000;
const MINUTES = 100;

/** Oldest first, a minute apart. */
const RESULTS: readonly GameResult[] = (
  [
    ['ann', 90],
    ['bob', 70],
    ['cat', 60],
    ['ann', 50],
    ['bob', 90],
    ['cat', 65],
    ['cat', 60],
  ] as const
).map(([player, points], index) => ({ player, points, at: START + 60 * index }));
/** How many results are already written at the start. */
const AT_START = 3;
export const POINTS = whole(0, 100);

function write(send: Send, rule: Rule, { player, points, at }: GameResult, key = BOARD): void {
  if (rule === 'last') send('ZADD', key, points, player);
  else if (rule === 'best') send('ZADD', key, 'GT', points, player);
  else if (rule === 'sum') send('ZINCRBY', key, points, player);
  else if (rule === 'timed') send('ZADD', key, 'GT', points * MINUTES + (MINUTES - 1 - (at - START) / 60), player);
  else send('ZADD', key, 'GT', packPoints(points, at), player);
}

/** The points encoded in a score. */
export function pointsIn(score: number, rule: Rule): number {
  if (rule === 'timed') return Math.floor(score / MINUTES);
  return rule === 'earliest' ? unpackPoints(score).points : score;
}

/** The minute of the contest that a score encodes, if it encodes one. */
export function minuteIn(score: number, rule: Rule): number | undefined {
  if (rule === 'timed') return MINUTES - 1 - (score % MINUTES);
  return rule === 'earliest' ? (unpackPoints(score).at - START) / 60 : undefined;
}

/** Whether the two leading players on a board have the same points. */
export function isTied({ boards }: ScoreUpdateState, rule: Rule): boolean {
  const [first, second] = boards[rule];
  return pointsIn(first!.score, rule) === pointsIn(second!.score, rule);
}

/** A player's best result so far. */
export function bestOf({ results, written }: ScoreUpdateState, name: string): number {
  return Math.max(...written.map((number) => (results[number]!.player === name ? results[number]!.points : 0)));
}

/** Whether the reader has yet to write or change a result. */
export function isOpening({ results, written }: ScoreUpdateState): boolean {
  return written.length === AT_START && results.every(({ points }, index) => points === RESULTS[index]!.points);
}

/** Writes the first results to an empty board. */
function begin({ send, prepare }: ActionContext<unknown>): Result<ScoreUpdateState> {
  const written = [...RESULTS.keys()].slice(0, AT_START);
  prepare('DEL', BOARD);
  for (const number of written) write(send, 'last', RESULTS[number]!);
  return {
    state: {
      rule: 'last',
      results: RESULTS,
      written,
      boards: compareRules(prepare, RESULTS.slice(0, AT_START)),
      before: compareRules(prepare, RESULTS.slice(0, AT_START - 1)),
    },
    sentence: 'After one game each, the boards agree. Then `ann` has a bad game.',
  };
}

function writeResult(
  { state, send, prepare }: ActionContext<ScoreUpdateState>,
  number: number,
): Result<ScoreUpdateState> {
  const { rule, results } = state;
  const { player, points } = results[number]!;
  if (state.written.includes(number)) return { state, sentence: 'That result has already been written.' };
  write(send, rule, results[number]!);
  const written = [...state.written, number];
  const boards = compareRules(
    prepare,
    written.map((index) => results[index]!),
  );
  const kept = (name: Rule): number => boards[name].find(({ member }) => member === player)!.score;
  const before = compareRules(
    prepare,
    state.written.map((index) => results[index]!),
  );
  const record = before.best.find(({ member }) => member === player)?.score;
  const verb = record === undefined ? 'stores' : points > record ? `raises ${record} to` : 'keeps';
  return {
    state: { ...state, written, boards, before },
    sentence: `${code(player)} scores ${points}. Plain ${code('ZADD')} stores ${kept('last')}, ${code('GT')} ${verb} ${kept('best')} and ${code('ZINCRBY')} makes it ${kept('sum')}.`,
  };
}

/** Takes back the latest result and writes it again with other points. */
function changePoints(context: ActionContext<ScoreUpdateState>, points: number): Result<ScoreUpdateState> {
  const { state, prepare } = context;
  const latest = state.written.at(-1)!;
  const written = state.written.slice(0, -1);
  const results = state.results.with(latest, { ...state.results[latest]!, points });
  prepare('DEL', BOARD);
  for (const number of written) write(prepare, state.rule, results[number]!);
  return writeResult({ ...context, state: { ...state, results, written } }, latest);
}

/** Rebuilds the board under another rule. */
function changeRule({ state, send, prepare }: ActionContext<ScoreUpdateState>, rule: Rule): Result<ScoreUpdateState> {
  prepare('DEL', BOARD);
  for (const number of state.written) write(send, rule, state.results[number]!);
  const players = prepare('ZRANGE', BOARD, 0, -1, 'REV') as string[];
  return { state: { ...state, rule }, sentence: `Ranked by ${DESCRIPTIONS[rule]}, ${code(players[0]!)} leads.` };
}

const DESCRIPTIONS: Readonly<Record<Rule, string>> = {
  last: 'latest result',
  best: 'best result',
  sum: 'total points',
  timed: 'points × 100 + (99 − minute)',
  earliest: 'best result, earliest first',
};

/** Builds every rule's board in a temporary key. */
function compareRules(send: Send, results: readonly GameResult[]): ScoreUpdateState['boards'] {
  const key = `${BOARD}:preview`;
  const build = (rule: Rule): ScoredMember[] => {
    for (const result of results) write(send, rule, result, key);
    const members = scoredMembers(send('ZRANGE', key, 0, -1, 'REV', 'WITHSCORES'));
    send('DEL', key);
    return members;
  };
  return {
    last: build('last'),
    best: build('best'),
    sum: build('sum'),
    timed: build('timed'),
    earliest: build('earliest'),
  };
}

/** The same game results written under each rule. */
export const scoreUpdate: Scenario<ScoreUpdateState, ScoreUpdateActions> = {
  id: 'score-update',
  watch: () => [BOARD],
  start: begin,
  actions: {
    write: { params: [whole(0, RESULTS.length - 1)], run: writeResult },
    points: { params: [POINTS], continuous: true, run: changePoints },
    again: { params: [], run: begin },
    rule: {
      params: [oneOf<Rule>(['last', 'best', 'sum', 'timed', 'earliest'])],
      run: changeRule,
    },
  },
  goals: [
    {
      name: 'earliest',
      text: 'Write every result, and choose “Best + time” in Options. Who wins?',
      isReached: ({ state: { written, rule } }) =>
        written.length === RESULTS.length && ['timed', 'earliest'].includes(rule),
    },
  ],
};

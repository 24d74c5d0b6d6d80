import type { CommandTable, Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count } from '#lib/words.ts';
import { BOARD } from '../shared/data/players.ts';

/** How the page reads its range: two commands, two commands with the start clamped to 0, or one script. */
export type Way = 'plain' | 'clamped' | 'script';

export interface AroundState {
  /** Whose page is open. */
  readonly player: string;
  readonly way: Way;
  /** How many neighbours to show on each side. */
  readonly side: number;
  /** Whether the player scores while the page is being read. */
  readonly scores: boolean;
  /** The player's 0-based rank when the page was requested. */
  readonly rank: number;
  /** The start index sent to ZRANGE. */
  readonly first: number;
  /** The players on the page. */
  readonly shown: readonly string[];
}

export type AroundActions = {
  open: readonly [player: string];
  slide: readonly [player: string];
  way: readonly [Way];
  side: readonly [number];
  scores: readonly ['yes' | 'no'];
};

const PLAYERS = { ann: 97, bob: 91, cat: 84, dan: 76, eve: 65, fay: 52, gus: 40 };
/** In rank order, before anyone scores. */
export const NAMES = Object.keys(PLAYERS);
/** Enough points to take the lead from any rank. */
const JUMP = 60;

/** Reads a player's rank and neighbours atomically. */
const SCRIPT = [
  "local rank = redis.call('ZREVRANK', KEYS[1], ARGV[1])",
  'if not rank then return {} end',
  'local first = math.max(rank - ARGV[2], 0)',
  "return redis.call('ZRANGE', KEYS[1], first, rank + ARGV[2], 'REV')",
].join('\n');

/** Implements only `SCRIPT`, which keeps the Lua interpreter out of the page. Tests compare it with a real server. */
const commands: CommandTable = {
  eval: {
    arity: 6,
    run({ call }, [, , key = '', player = '', side = '']) {
      const rank = call('ZREVRANK', key, player);
      if (rank === null) return [];
      const first = Math.max(Number(rank) - Number(side), 0);
      return call('ZRANGE', key, String(first), String(Number(rank) + Number(side)), 'REV');
    },
  },
};

function addAll(send: Send): void {
  send('ZADD', BOARD, ...Object.entries(PLAYERS).flatMap(([player, points]) => [points, player]));
}

/** Resets the board and loads a player's page. */
function open(
  { send, prepare }: ActionContext<unknown>,
  asked: Pick<AroundState, 'player' | 'way' | 'side' | 'scores'>,
): Result<AroundState> {
  const { player, way, side, scores } = asked;
  addAll(prepare);
  const score = (): unknown => scores && send('ZINCRBY', BOARD, JUMP, player);
  const isScript = way === 'script';
  // Nobody can score while a script runs, only before it.
  if (isScript) score();
  const rank = Number((isScript ? prepare : send)('ZREVRANK', BOARD, player));
  if (!isScript) score();
  const first = way === 'plain' ? rank - side : Math.max(rank - side, 0);
  const shown = isScript
    ? send('EVAL', SCRIPT, 1, BOARD, player, side)
    : send('ZRANGE', BOARD, first, rank + side, 'REV');
  const state = { ...asked, rank, first, shown: shown as string[] };
  return { state, sentence: sentence(state) };
}

export function isMissing({ player, shown }: Pick<AroundState, 'player' | 'shown'>): boolean {
  return !shown.includes(player);
}

function sentence(state: AroundState): string {
  const { player, rank, first, shown, way, scores } = state;
  const name = code(player);
  const range = `ranks ${first} to ${first + shown.length - 1}`;
  if (first < 0)
    return `The page shows ${count(shown.length, 'player')}, because Redis counts index ${first} from the end of the board.`;
  if (isMissing(state)) return `${name} took the lead between the two reads, so rank ${rank} is stale.`;
  if (way === 'script' && scores) return `The script is atomic, so ${name} cannot score between its two reads.`;
  return `${name} ${scores ? 'had' : 'has'} rank ${rank}, so the page shows ${range}.`;
}

/** A profile page that lists a player's neighbours on the leaderboard. */
export const aroundMe: Scenario<AroundState, AroundActions> = {
  id: 'around-me',
  commands: () => commands,
  watch: () => [BOARD],
  start: (context) => open(context, { player: 'dan', way: 'plain', side: 2, scores: false }),
  actions: {
    open: {
      params: [oneOf(NAMES)],
      run: (context, player) => open(context, { ...context.state, player }),
    },
    slide: {
      params: [oneOf(NAMES)],
      continuous: true,
      run: (context, player) => open(context, { ...context.state, player }),
    },
    way: {
      params: [oneOf({ plain: 'Naive', clamped: 'Clamped', script: 'Lua script' })],
      run: (context, way) => open(context, { ...context.state, way }),
    },
    side: { params: [whole(1, 6)], run: (context, side) => open(context, { ...context.state, side }) },
    scores: {
      params: [oneOf(['yes', 'no'])],
      run: (context, scores) => open(context, { ...context.state, scores: scores === 'yes' }),
    },
  },
  guess: {
    question: '`ann` is first. How many players will her page show?',
    answers: { 0: 'None', 3: 'Three' },
    reveal: [['open', 'ann']],
    right: ({ state }) => String(state.shown.length),
  },
  goals: [
    {
      name: 'missing',
      text: 'Turn “Clamp” off, and find another player’s broken page.',
      isReached: ({ state }) => state.way === 'plain' && state.first < 0 && state.player !== 'ann' && isMissing(state),
    },
    {
      name: 'in-between',
      text: 'View `dan`, and use Options to change his score between reads.',
      isReached: ({ state }) => state.player === 'dan' && state.first >= 0 && isMissing(state),
    },
    {
      name: 'together',
      text: 'Find the query in Options that keeps `dan` on his page.',
      isReached: ({ state }) => state.player === 'dan' && state.scores && !isMissing(state),
    },
  ],
};

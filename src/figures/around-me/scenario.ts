import type { CommandTable } from '#redis/commands/command.ts';
import type { Send } from '#redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { BOARD } from '../players.ts';

/** How a page reads its part of the board: by rank and range, the same with the range held to 0, or by one script. */
export type Way = 'plain' | 'clamped' | 'script';

export interface AroundState {
  /** Whose page is open. */
  readonly player: string;
  readonly way: Way;
  /** How many players the page is to show on each side of its own. */
  readonly side: number;
  /** Whether the player scores while the page is being read. */
  readonly scores: boolean;
  /** The player's rank when the page was asked for. */
  readonly rank: number;
  /** The first rank that was read, as it was sent. */
  readonly first: number;
  /** Whom the page shows. */
  readonly shown: readonly string[];
}

export type AroundActions = {
  open: readonly [player: string];
  way: readonly [Way];
  side: readonly [number];
  scores: readonly ['yes' | 'no'];
};

const PLAYERS = { ann: 97, bob: 91, cat: 84, dan: 76, eve: 65, fay: 52, gus: 40 };
/** Enough to lead from any place. */
const JUMP = 60;

/** Finds a player's rank and reads the players around it, with no other command in between. */
export const SCRIPT = [
  "local rank = redis.call('ZREVRANK', KEYS[1], ARGV[1])",
  'if not rank then return {} end',
  'local first = math.max(rank - ARGV[2], 0)',
  "return redis.call('ZRANGE', KEYS[1], first, rank + ARGV[2], 'REV')",
].join('\n');

/**
 * `EVAL` runs the script above alone, and as the two commands that it is: a page is spared all of Lua. What it replies is
 * compared with the script's reply on the real server, as every reply here is.
 */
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

/** Opens a page, on the board as it was at the start. */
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
  const { player, rank, first, side, way, scores } = state;
  const range = `ranks ${first} to ${rank + side}`;
  const had = scores ? 'had' : 'has';
  if (first < 0) return `${player} ${had} rank ${rank}, so the page reads ${range}. But ${first} counts from the end.`;
  if (isMissing(state)) return `${player} had rank ${rank} and leads now. The page still reads ${range}.`;
  if (way === 'script' && scores)
    return `One script reads rank and range. ${player} can score only before or after it.`;
  return `${player} ${had} rank ${rank}, counted from 0. The page reads ${range}.`;
}

/** A page that shows a player among those next on the board. */
export const aroundMe: Scenario<AroundState, AroundActions> = {
  id: 'around-me',
  commands: () => commands,
  watch: () => [BOARD],
  start: (context) => open(context, { player: 'dan', way: 'plain', side: 2, scores: false }),
  actions: {
    open: {
      params: [oneOf(Object.keys(PLAYERS))],
      run: (context, player) => open(context, { ...context.state, player }),
    },
    way: {
      params: [oneOf({ plain: 'rank, then range', clamped: 'range from 0 on', script: 'one script' })],
      run: (context, way) => open(context, { ...context.state, way }),
    },
    side: { params: [whole(1, 6)], run: (context, side) => open(context, { ...context.state, side }) },
    scores: {
      params: [oneOf(['yes', 'no'])],
      run: (context, scores) => open(context, { ...context.state, scores: scores === 'yes' }),
    },
  },
  guess: {
    question: 'How many players does the page of ann, who leads, show?',
    answers: { 5: 'five', 3: 'three', 0: 'none' },
    reveal: [['open', 'ann']],
    right: ({ state }) => String(state.shown.length),
  },
  goals: [
    {
      name: 'missing',
      text: 'Open a page on which its own player is missing.',
      isReached: ({ state }) => isMissing(state),
    },
    {
      name: 'in-between',
      text: 'Make dan, in the middle of the board, disappear from his page.',
      isReached: ({ state }) => state.player === 'dan' && state.first >= 0 && isMissing(state),
    },
    {
      name: 'together',
      text: 'Let dan score, and keep him on his page.',
      isReached: ({ state }) => state.player === 'dan' && state.scores && !isMissing(state),
    },
  ],
};

import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count, list, ordinal } from '#lib/words.ts';
import { BOARD } from '../shared/data/players.ts';

/** A second set holding each distinct score once. */
export const SCORES = 'board:scores';

export const PLAYERS = { ann: 95, bob: 90, cat: 90, dan: 80, eve: 70 };
type Player = keyof typeof PLAYERS;
export const POINTS = whole(0, 100);

export interface TiedState {
  /** The player whose ranks the sentence describes. */
  readonly featured: string;
  /** The player whose points changed last, if any. */
  readonly moved?: string;
}

/** One action per player, so that drags of different players stay separate steps. */
export type TiedActions = Record<Player, readonly [points: number]> & { raise: readonly [] };

/** A player's 1-based rank under each way of handling ties. */
export type Ranks = {
  /** Ties are broken by name: 1 2 3 4. */
  readonly ordinal: number;
  /** Ties share a rank and leave a gap: 1 2 2 4. */
  readonly shared: number;
  /** Ties share a rank and leave no gap: 1 2 2 3. */
  readonly dense: number;
};

/** Reads a player's ranks from Redis; undefined for an unknown player. */
export function readRanks(send: Send, player: string): Ranks | undefined {
  const rank = send('ZREVRANK', BOARD, player);
  if (rank === null) return undefined;
  const above = `(${String(send('ZSCORE', BOARD, player))}`;
  return {
    ordinal: 1 + Number(rank),
    shared: 1 + Number(send('ZCOUNT', BOARD, above, '+inf')),
    dense: 1 + Number(send('ZCOUNT', SCORES, above, '+inf')),
  };
}

/** Computes the same ranks from `members`, which are in ascending order. */
export function ranksOf(members: readonly ScoredMember[], { member, score }: ScoredMember): Ranks {
  const above = members.filter((other) => other.score > score);
  return {
    ordinal: members.length - members.findIndex((other) => other.member === member),
    shared: 1 + above.length,
    dense: 1 + new Set(above.map((other) => other.score)).size,
  };
}

/** Sets a player's points and updates the set of distinct scores. */
function setPoints({ send, prepare }: ActionContext<TiedState>, player: string, points: number): Result<TiedState> {
  const before = String(prepare('ZSCORE', BOARD, player));
  send('ZADD', BOARD, points, player);
  prepare('ZADD', SCORES, points, points);
  if (prepare('ZCOUNT', BOARD, before, before) === 0) prepare('ZREM', SCORES, before);
  const ranks = readRanks(prepare, player)!;
  const members = scoredMembers(prepare('ZRANGE', BOARD, 0, -1, 'WITHSCORES'));
  const ties = members
    .toReversed()
    .filter(({ member, score }) => score === points && member !== player)
    .map(({ member }) => code(member));
  const result = `${code(player)} ${ties.length > 0 ? `ties with ${list(ties)}` : `has ${count(points, 'point')}`}`;
  const disputed = allDiffer(ranks) ? undefined : findDisputed(members);
  const featured = disputed?.member ?? player;
  const answer = describeRanks(readRanks(send, featured)!);
  const state = { featured, moved: player };
  if (disputed) return { state, sentence: `${result}. Now ${code(featured)} is ${answer}.` };
  const leadsTie = ties.length > 0 && ranks.ordinal === ranks.shared;
  return {
    state,
    sentence: `${result}, and ${leadsTie ? 'goes ahead by name alone' : `is ${answer}`}.`,
  };
}

export function describeRanks(ranks: Ranks): string {
  if (ranks.ordinal === ranks.dense) return `${ordinal(ranks.ordinal)} by all three methods`;
  return list(Object.entries(ranks).map(([method, rank]) => `${ordinal(rank)} (${method})`));
}

const allDiffer = (ranks: Ranks): boolean => new Set(Object.values(ranks)).size === 3;

/** A player whose three ranks all differ. */
function findDisputed(members: readonly ScoredMember[]): ScoredMember | undefined {
  return members.find((player) => allDiffer(ranksOf(members, player)));
}

/** Raises `dan` to the next score above his. */
function raiseDan(context: ActionContext<TiedState>): Result<TiedState> {
  const own = String(context.prepare('ZSCORE', BOARD, 'dan'));
  const [next = own] = context.prepare('ZRANGE', SCORES, `(${own}`, '+inf', 'BYSCORE', 'LIMIT', 0, 1) as string[];
  return setPoints(context, 'dan', Number(next));
}

const action = (player: string): Scenario<TiedState, TiedActions>['actions'][Player] => ({
  params: [POINTS],
  continuous: true,
  run: (context, points) => setPoints(context, player, points),
});

/** Three ways to rank tied players. */
export const tiedRanks: Scenario<TiedState, TiedActions> = {
  id: 'tied-ranks',
  watch: () => [BOARD, SCORES],
  start({ prepare, send }) {
    for (const [player, points] of Object.entries(PLAYERS)) {
      prepare('ZADD', BOARD, points, player);
      prepare('ZADD', SCORES, points, points);
    }
    send('ZRANGE', BOARD, 90, 90, 'BYSCORE', 'REV');
    return {
      state: { featured: 'bob' },
      sentence: '`bob` ties with `cat`, but Redis lists him 3rd, because ties go from Z to A.',
    };
  },
  actions: {
    ann: action('ann'),
    bob: action('bob'),
    cat: action('cat'),
    dan: action('dan'),
    eve: action('eve'),
    raise: { params: [], run: raiseDan },
  },
  goals: [
    {
      name: 'outright',
      text: 'Tap `ann` and drag her up, so that she wins on points.',
      isReached({ state, keys }) {
        const [second, first] = keys.sortedSet(BOARD).slice(-2);
        return state.moved === 'ann' && first!.member === 'ann' && first!.score > second!.score;
      },
      needsReset: ({ keys }) =>
        keys.sortedSet(BOARD).some(({ member, score }) => member !== 'ann' && score === POINTS.max),
    },
  ],
};

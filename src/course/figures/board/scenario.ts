import { oneOf, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count, ordinal } from '#lib/words.ts';
import { BOARD } from '../shared/data/players.ts';

/** Points per win. */
export const POINTS = 10;

export const PLAYERS = { ann: 97, bob: 95, cat: 94, dan: 92, eve: 88, fay: 61 };
/** Players who can join, in order. */
export const NEWCOMERS = ['gus', 'hal'];

export interface BoardState {
  /** The player who scored last, if any. */
  readonly scorer: string | undefined;
  /** How many players the scorer overtook. */
  readonly overtaken: number;
}

export type BoardActions = {
  score: readonly [player: string];
};

function score({ send, prepare }: ActionContext<BoardState>, player: string): Result<BoardState> {
  const before = prepare('ZREVRANK', BOARD, player);
  const points = send('ZINCRBY', BOARD, POINTS, player);
  const rank = Number(send('ZREVRANK', BOARD, player));
  const overtaken = before === null ? 0 : Number(before) - rank;
  const others = overtaken === 0 ? '' : ` ${count(overtaken, 'player')} moved down without a write.`;
  return {
    state: { scorer: player, overtaken },
    sentence: `${code(player)} is ${ordinal(rank + 1)} with ${points} points.${others}`,
  };
}

/** A leaderboard that stores scores and derives ranks. */
export const board: Scenario<BoardState, BoardActions> = {
  id: 'board',
  watch: () => [BOARD],
  start({ send }) {
    send('ZADD', BOARD, ...Object.entries(PLAYERS).flatMap(([player, points]) => [points, player]));
    return {
      state: { scorer: undefined, overtaken: 0 },
      sentence: 'The set stores each player’s points, but no ranks.',
    };
  },
  actions: {
    score: { params: [oneOf([...Object.keys(PLAYERS), ...NEWCOMERS])], run: score },
  },
  goals: [
    {
      name: 'from-last',
      text: 'Keep tapping `fay` until she takes the lead.',
      isReached: ({ keys }) => keys.sortedSet(BOARD).at(-1)!.member === 'fay',
    },
  ],
};

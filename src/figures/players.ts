/** The leaderboard's key. */
export const BOARD = 'board';

/** Player names in lexicographic order. */
export const NAMES = ['ann', 'bob', 'cat', 'dan', 'eve', 'fay', 'gus', 'hal'] as const;

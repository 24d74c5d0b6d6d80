/** The leaderboard's key. */
export const BOARD = 'board';

export const LEADERBOARDS = {};

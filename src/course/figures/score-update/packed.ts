/** Packs points and a timestamp into one score, so that the earlier player wins a tie. */

/** The range of the time field: Unix seconds until 2106. */
const SECONDS = 2 ** 32;

/** @param points below 2^21, or the sum is above 2^53 and loses its last bits @param at Unix time in s */
export function packPoints(points: number, at: number): number {
  return points * SECONDS + (SECONDS - 1 - at);
}

/** Adds points and updates the timestamp. */
export const ADD_POINTS = [
  '-- KEYS[1]: the leaderboard',
  '-- ARGV: player, points to add, Unix time in seconds',
  'if tonumber(ARGV[3]) >= 2^32 then',
  "  return redis.error_reply('ERR time must be in seconds')",
  'end',
  "local score = redis.call('ZSCORE', KEYS[1], ARGV[1]) or 0",
  'local points = math.floor(score / 2^32) + ARGV[2]',
  'local packed = points * 2^32 + 2^32 - 1 - ARGV[3]',
  "redis.call('ZADD', KEYS[1], packed, ARGV[1])",
  'return points',
].join('\n');

export function unpackPoints(score: number): { readonly points: number; readonly at: number } {
  const points = Math.floor(score / SECONDS);
  return { points, at: SECONDS - 1 - (score - points * SECONDS) };
}

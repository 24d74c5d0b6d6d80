// Reads a player's rank and neighbours atomically.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const board = 'course-around-me-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(board)) {
  throw new Error(`Refusing to wipe ${board}. Name it course-*-demo.`);
}
await redis.del(board);
await redis.zadd(
  board,
  97,
  'ann',
  91,
  'bob',
  84,
  'cat',
  76,
  'dan',
  65,
  'eve',
  52,
  'fay',
  40,
  'gus',
);

// #region shown
redis.defineCommand('around', {
  numberOfKeys: 1,
  lua: `
    local rank = redis.call('ZREVRANK', KEYS[1], ARGV[1])
    if not rank then return {} end
    local start = math.max(rank - ARGV[2], 0)
    local stop = rank + ARGV[2]
    return redis.call('ZRANGE', KEYS[1], start, stop, 'REV')`,
});

for (const player of ['dan', 'ann', 'zoe']) {
  const nearby = await redis.around(board, player, 2);
  console.log(`around ${player}: [${nearby.join(', ')}]`);
}
// #endregion

await redis.del(board);
await redis.quit();

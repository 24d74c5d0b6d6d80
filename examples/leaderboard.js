// Updating one score changes the rank of every player it passes.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const board = 'course-leaderboard-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(board)) {
  throw new Error(`Refusing to wipe ${board}. Name it course-*-demo.`);
}
await redis.del(board);
await redis.zadd(
  board,
  97,
  'ann',
  95,
  'bob',
  94,
  'cat',
  92,
  'dan',
  88,
  'eve',
  61,
  'fay',
);

// #region shown
async function showRank(player) {
  const rank = await redis.zrevrank(board, player);
  console.log(`${player} is #${rank + 1}`);
}

await showRank('eve');

const points = await redis.zincrby(board, 10, 'eve');
console.log(`eve now has ${points} points`);

await showRank('eve');
await showRank('ann');
// #endregion

await redis.del(board);
await redis.quit();

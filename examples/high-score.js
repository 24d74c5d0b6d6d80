// Keeps each player's best result. Whoever got there first wins a tie.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const board = 'course-high-score-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(board)) {
  throw new Error(`Refusing to wipe ${board}. Name it course-*-demo.`);
}
await redis.del(board);

// #region shown
const SHIFT = 2 ** 32;

async function saveResult(player, points, finishedAt) {
  const seconds = Math.floor(Date.parse(finishedAt) / 1000);
  const score = points * SHIFT + (SHIFT - 1 - seconds);
  await redis.zadd(board, 'GT', score, player);
}

await saveResult('ann', 90, '2024-01-30T21:00Z');
await saveResult('ann', 50, '2024-01-30T21:03Z');
await saveResult('bob', 90, '2024-01-30T21:04Z');

for (const player of await redis.zrange(board, 0, -1, 'REV')) {
  const score = Number(await redis.zscore(board, player));
  console.log(`${player}: ${Math.floor(score / SHIFT)} points`);
}
// #endregion

await redis.del(board);
await redis.quit();

// Keeps each golfer's best round. Whoever got there first wins a tie.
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

async function saveRound(golfer, strokes, finishedAt) {
  const seconds = Math.floor(Date.parse(finishedAt) / 1000);
  await redis.zadd(board, 'LT', strokes * SHIFT + seconds, golfer);
}

await saveRound('zoe', 70, '2024-01-30T11:00Z');
await saveRound('bob', 70, '2024-01-30T15:00Z');
await saveRound('zoe', 78, '2024-01-31T11:00Z');

for (const golfer of await redis.zrange(board, 0, -1)) {
  const score = Number(await redis.zscore(board, golfer));
  console.log(`${golfer}: ${Math.floor(score / SHIFT)} strokes`);
}
// #endregion

await redis.del(board);
await redis.quit();

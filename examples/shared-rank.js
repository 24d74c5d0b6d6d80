// Players with the same score get the same rank.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const board = 'course-shared-rank-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(board)) {
  throw new Error(`Refusing to wipe ${board}. Name it course-*-demo.`);
}
await redis.del(board);
await redis.zadd(board, 95, 'ann', 90, 'bob', 90, 'cat', 80, 'dan', 70, 'eve');

// #region shown
async function sharedRank(player) {
  const score = await redis.zscore(board, player);
  if (score === null) return null;
  const ahead = await redis.zcount(board, `(${score}`, '+inf');
  return ahead + 1;
}

for (const player of ['ann', 'bob', 'cat', 'dan', 'zoe']) {
  const rank = await sharedRank(player);
  console.log(`${player}: ${rank ?? 'unranked'}`);
}
// #endregion

await redis.del(board);
await redis.quit();

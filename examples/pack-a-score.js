// Packs a priority and an arrival number into one score, and gets both back.
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const redis = new Redis(connection);
const key = 'course-pack-a-score-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(key)) {
  throw new Error(`Refusing to wipe ${key}. Name it course-*-demo.`);
}
await redis.del(key);

// #region shown
const MULTIPLIER = 2 ** 32;
const pack = (priority, arrival) => priority * MULTIPLIER + arrival;
await redis.zadd(key, pack(3, 4), 'bulk');
await redis.zadd(key, pack(2, 5), 'mine');
await redis.zadd(key, pack(1, 6), 'urgent');

for (const id of await redis.zrange(key, 0, -1)) {
  const score = Number(await redis.zscore(key, id));
  const priority = Math.floor(score / MULTIPLIER);
  const arrival = score % MULTIPLIER;
  console.log(`${id}: priority ${priority}, arrival ${arrival}`);
}
// #endregion

await redis.del(key);
await redis.quit();

// A multiplier that is too small lets the arrival number overflow into the priority.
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
for (const multiplier of [1000, 2 ** 32]) {
  const pack = (priority, arrival) => priority * multiplier + arrival;
  await redis.zadd(key, pack(3, 4), 'bulk');
  await redis.zadd(key, pack(1, 6), 'urgent');
  await redis.zadd(key, pack(2, 1505), 'mine');

  console.log(`multiplier ${multiplier}`);
  for (const id of await redis.zrange(key, 0, -1)) {
    const score = Number(await redis.zscore(key, id));
    const priority = Math.floor(score / multiplier);
    const arrival = score % multiplier;
    console.log(`  ${id}: priority ${priority}, arrival ${arrival}`);
  }
}
// #endregion

await redis.del(key);
await redis.quit();

// Two workers read the same due job, and the reply to ZREM decides which one runs it.
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const redis = new Redis(connection);
const key = 'course-claim-with-zrem-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(key)) {
  throw new Error(`Refusing to wipe ${key}. Name it course-*-demo.`);
}
await redis.del(key);

// #region shown
// If a job can be rescheduled, claim it with a Lua script instead.
async function poll(worker) {
  const now = Date.now();
  const due = await redis.zrangebyscore(key, '-inf', now, 'LIMIT', 0, 10);

  for (const id of due) {
    // After this line, a crash loses the job.
    const removed = await redis.zrem(key, id);
    if (removed === 1) console.log(`${worker} runs ${id}`);
    else console.log(`${worker} lost the race and skips ${id}`);
  }
}

await redis.zadd(key, Date.now() - 2000, 'pay');
await Promise.all([poll('worker A'), poll('worker B')]);
// #endregion

await redis.del(key);
await redis.quit();

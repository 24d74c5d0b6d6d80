// A sliding-window rate limit, with and without a race condition.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const key = 'course-sliding-window-demo';
// This demo wipes its key, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(key)) {
  throw new Error(`Refusing to wipe ${key}. Name it course-*-demo.`);
}

// Don't copy this one: other requests can run between its commands.
async function admitWithoutScript(redis, key, limit, seconds) {
  await redis.zremrangebyscore(key, '-inf', Date.now() - seconds * 1000);
  if ((await redis.zcard(key)) >= limit) return false;
  await redis.zadd(key, Date.now(), crypto.randomUUID());
  return true;
}

// #region recipe
/** Records a request and returns true, unless the window is full. */
async function admit(redis, key, limit, seconds) {
  const script = `
    local limit, window = tonumber(ARGV[1]), math.ceil(ARGV[2] * 1000)
    local time = redis.call('TIME')
    local now = time[1] * 1000 + math.floor(time[2] / 1000)
    redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - window)
    if redis.call('ZCARD', KEYS[1]) >= limit then return 0 end
    redis.call('ZADD', KEYS[1], now, ARGV[3])
    redis.call('PEXPIRE', KEYS[1], window)
    return 1`;
  const id = crypto.randomUUID();
  return (await redis.eval(script, 1, key, limit, seconds, id)) === 1;
}
// #endregion

// #region shown
// Ten results arrive together, and the limit is 3 in 60 seconds.
for (const limiter of [admitWithoutScript, admit]) {
  await redis.del(key);
  const replies = await Promise.all(
    Array.from({ length: 10 }, () => limiter(redis, key, 3, 60)),
  );
  console.log(`${limiter.name}: ${replies.filter(Boolean).length} accepted`);
}
// #endregion

await redis.del(key);
await redis.quit();

// A large batch stays in order if at most 4,096 jobs share a millisecond.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-spread-batch-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
const at = (time) => Date.parse(`2030-01-01T${time}Z`);
function setClock(time) {
  Date.now = () => at(time);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  setClock('21:00'); // Every job gets the same timestamp.
  const add = (jobId, index) => {
    const extra = withFix ? Math.floor(index / 4096) : 0;
    return queue.add(jobId, {}, { jobId, delay: 60_000 + extra });
  };

  // One member stands in for the first 4,095 jobs.
  const delayed = queue.toKey('delayed');
  await redis.zadd(delayed, at('21:01') * 4096 + 4094, 'many before');
  await add('zulu', 4095);
  await add('yours', 4096);
  console.log(await redis.zrange(delayed, 0, -1));
  // #endregion
}

await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// A worker with a fast clock runs jobs early, so check the clock first.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-check-clock-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

// #region shown
async function isClockWrong(toleranceMs = 1000) {
  const before = Date.now();
  const [seconds, micros] = await redis.time();
  const server = seconds * 1000 + micros / 1000;
  return server < before - toleranceMs || server > Date.now() + toleranceMs;
}
// #endregion

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const job = await queue.add('yours', {}, { delay: 30_000 });
  const realNow = Date.now;
  Date.now = () => realNow() + 30_000; // The worker's clock is fast.

  if (withFix && (await isClockWrong())) {
    console.log('wrong clock: not starting this worker');
  } else {
    await takeJob();
  }
  console.log('yours is', await job.getState());
  // #endregion
  Date.now = realNow;
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// Jobs that are due in the same millisecond get consecutive scores.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const redis = new Redis(connection);
const queue = new Queue('course-decode-delayed-scores-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const timestamp = Date.parse('2024-01-30T21:00:00Z');

for (const jobId of ['report', 'invoice', 'survey', 'backup']) {
  await queue.add('task', {}, { jobId, timestamp, delay: 60_000 });

  const score = Number(await redis.zscore(queue.keys.delayed, jobId));
  const due = new Date(Math.floor(score / 4096));
  console.log(due.toISOString(), `tie-breaker ${score % 4096}`, jobId);
}
// #endregion

await queue.obliterate();
await queue.close();
await redis.quit();

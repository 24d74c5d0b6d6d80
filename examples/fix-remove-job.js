// Deleting a job's hash leaves its id in the queue. job.remove() deletes both.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-remove-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const job = await queue.add('yours', { to: 'ann@example.com' });

  if (withFix) await job.remove();
  else await redis.del(queue.toKey(job.id));

  const next = await takeJob();
  if (next) console.log('running', { name: next.name, data: next.data });
  else console.log('nothing to run');
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

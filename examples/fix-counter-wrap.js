// The arrival counter resets when a worker finds the queue empty.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-counter-wrap-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

/** Runs every job that is ready, and returns their names in order. */
async function runAll() {
  const names = [];
  for (let job = await takeJob(); job; job = await takeJob()) {
    await job.moveToCompleted(null, 'token', false);
    names.push(job.name);
  }
  return names;
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  // Skip ahead to just before the counter wraps.
  await redis.set(queue.toKey('pc'), 2 ** 32 - 4);
  await queue.add('backlog', {}, { priority: 1 });

  if (withFix) await runAll(); // Let the workers catch up.

  for (const name of ['first', 'second', 'yours']) {
    await queue.add(name, {}, { priority: 1 });
  }
  console.log('ran', await runAll());
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

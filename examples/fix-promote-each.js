// Promoting each job keeps its priority, and lets you skip schedulers.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-promote-each-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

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

// #region recipe
/** Makes every delayed job ready, except those from schedulers. */
async function promoteDelayedJobs(queue) {
  for (const id of await queue.getRanges(['delayed'], 0, -1, true)) {
    const job = await queue.getJob(id);
    if (!job || job.repeatJobKey) continue;
    // The job may have come due in the meantime.
    await job.promote().catch((error) => console.warn(id, error.message));
  }
}
// #endregion

await queue.obliterate({ force: true });

// #region shown
await queue.add('urgent', {}, { priority: 1 });
await queue.add('yours', {}, { priority: 3, delay: 60_000 });
await queue.upsertJobScheduler('yearly', { pattern: '0 0 1 1 *' });

await promoteDelayedJobs(queue);
console.log('ran', await runAll());
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

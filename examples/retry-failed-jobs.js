// Retries the jobs that failed during an outage, and leaves the others alone.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-retry-failed-jobs-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region recipe
/** `reason` is a RegExp, and `since` is a Date. Skips jobs in flows. */
async function retryFailed(queue, reason, since) {
  // List the ids first, so that a job that fails again isn't retried twice.
  const ids = await queue.getRanges(['failed'], 0, -1, true);
  let retried = 0;
  for (const id of ids) {
    const job = await queue.getJob(id);
    const isRecent = job?.finishedOn >= since;
    reason.lastIndex = 0; // With the g flag, test() resumes at its last match.
    if (!isRecent || !reason.test(job.failedReason)) continue;
    const children = Object.values(await job.getDependenciesCount());
    if (job.parentKey || children.some((count) => count > 0)) continue;
    try {
      await job.retry();
      retried++;
    } catch (error) {
      // The job may have been deleted or retried in the meantime.
      console.warn(id, error.message);
    }
  }
  return retried;
}
// #endregion

const worker = new Worker(queue.name, null, { connection });
for (const reason of ['status code 429', 'no order 14290', 'status code 429']) {
  await queue.add('email', {});
  const job = await worker.getNextJob('token');
  await job.moveToFailed(new Error(reason), 'token', false);
}
await worker.close();

// #region shown
const anHourAgo = new Date(Date.now() - 60 * 60_000);
const retried = await retryFailed(queue, /status code 429/, anHourAgo);
console.log('retried:', retried);
console.log('still failed:', await queue.getFailedCount());
// #endregion

await queue.obliterate({ force: true });
await queue.close();

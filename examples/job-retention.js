// Cleans out old finished jobs in batches, then limits how many are kept.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-job-retention-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const sendEmail = async () => {};

async function runTenJobs(worker) {
  let left = 10;
  const done = new Promise((resolve) => {
    worker.on('completed', () => --left === 0 && resolve());
  });
  for (let i = 0; i < 10; i++) await queue.add('email', { userId: i });
  await done;
  await worker.close();
}

// #region recipe
/** Removes jobs that finished more than `ageMs` ago, in batches. */
async function cleanOldJobs(queue, ageMs) {
  const cutoff = Date.now() - ageMs;
  let kept = 0;
  let jobs;
  do {
    const oldest = await queue.getJobs(['failed'], kept, kept + 99, true);
    jobs = oldest.filter((job) => job?.finishedOn <= cutoff);
    for (const job of jobs) if (!(await tryRemove(job))) kept++;
  } while (jobs.length > 0);

  do jobs = await queue.clean(ageMs, 1000, 'completed');
  while (jobs.length > 0);

  async function tryRemove(job) {
    // Removing a flow's failed child would release its parent.
    if (job.parentKey) return false;
    return queue.remove(job.id, { removeChildren: false }).catch((error) => {
      // BullMQ refuses to remove a scheduler's latest job.
      if (!error.message.includes('job scheduler')) throw error;
    });
  }
}
// #endregion

// #region shown
await runTenJobs(new Worker(queue.name, sendEmail, { connection }));
console.log('kept by default:', await queue.getCompletedCount());

await cleanOldJobs(queue, 0);
console.log('after cleaning:', await queue.getCompletedCount());

const worker = new Worker(queue.name, sendEmail, {
  connection,
  removeOnComplete: { count: 3, age: 3600 }, // age in seconds
});
await runTenJobs(worker);
console.log('kept with a limit:', await queue.getCompletedCount());
// #endregion

await queue.obliterate({ force: true });
await queue.close();

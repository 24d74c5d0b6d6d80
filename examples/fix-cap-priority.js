// Priorities above 2,097,151 lose FIFO order, so cap them.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-cap-priority-demo', { connection });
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

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const MAX_PRIORITY = 2_097_151;
  const requested = 2_097_152;
  const priority = withFix ? Math.min(requested, MAX_PRIORITY) : requested;

  for (const jobId of ['one', 'two', 'three', 'four', 'five', 'six']) {
    const job = await queue.add(jobId, {}, { jobId });
    await job.changePriority({ priority });
  }
  console.log('ran', await runAll());
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

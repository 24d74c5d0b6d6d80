// When each step adds the next, a retry cannot change their order.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-chain-jobs-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

/** Runs every job that is ready, and returns their names in order. */
async function runAll(handler) {
  const names = [];
  for (let job = await takeJob(); job; job = await takeJob()) {
    try {
      await handler(job);
      await job.moveToCompleted(null, 'token', false);
      names.push(job.name);
    } catch (error) {
      await job.moveToFailed(error, 'token', false);
    }
  }
  return names;
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const options = { priority: 1, attempts: 2 };
  await queue.add('yours', {}, options);
  if (!withFix) await queue.add('second', {}, options);

  const handler = async (job) => {
    if (job.name !== 'yours') return;
    if (job.attemptsMade === 0) throw new Error('timeout');
    if (withFix) await queue.add('second', {}, options);
  };
  console.log('completed', await runAll(handler));
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

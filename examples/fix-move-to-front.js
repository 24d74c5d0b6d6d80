// Jobs moved to the front of one priority tie. A higher priority wins outright.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-move-to-front-demo', { connection });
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
  const add = (jobId) => queue.add(jobId, {}, { jobId, priority: 10 });
  await add('first');
  const report = await add('report');
  const yours = await add('yours');

  await report.changePriority({ priority: 10, lifo: true });
  if (withFix) await yours.changePriority({ priority: 9 });
  else await yours.changePriority({ priority: 10, lifo: true });
  console.log('ran', await runAll());
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

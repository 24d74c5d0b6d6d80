// A script that fails halfway loses jobs, but their hashes survive.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-recover-lost-jobs-demo', { connection });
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

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
const at = (time) => Date.parse(`2030-01-01T${time}Z`);
function setClock(time) {
  Date.now = () => at(time);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  setClock('21:00');
  const ids = ['first', 'second', 'third'];
  for (const jobId of ids) {
    await queue.add(jobId, {}, { jobId, delay: 1000 });
  }
  setClock('21:01');
  await redis.set(queue.toKey('events'), 'oops');
  await takeJob().catch(() => console.log('the script failed'));
  await redis.del(queue.toKey('events'));

  if (withFix) {
    for (const id of ids) {
      if ((await queue.getJobState(id)) !== 'unknown') continue;
      const job = await queue.getJob(id);
      if (!job || job.finishedOn) continue;

      const children = Object.values(await job.getDependenciesCount());
      const isInFlow = job.parentKey || children.some(Boolean);
      if (isInFlow || job.repeatJobKey || job.deduplicationId) {
        console.warn(id, 'needs its own steps in "Restore lost jobs"');
        continue;
      }
      if ((await queue.remove(id)) === 0) {
        console.warn(id, 'is held by a worker');
        continue;
      }
      const { name, data, opts, timestamp } = job;
      // With its old timestamp, the job keeps its original due time.
      await queue.add(name, data, { ...opts, timestamp });
    }
  }
  console.log('getJobs() finds', (await queue.getJobs()).length);
  console.log('ran', (await runAll()).toSorted());
  // #endregion
  for (const id of ['second', 'third']) await queue.remove(id);
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

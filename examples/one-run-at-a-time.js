// A global concurrency of 1 stops a schedule's runs from overlapping.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-one-run-at-a-time-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// Without a handler, a worker fetches a job only when asked to.
const workers = {
  A: new Worker(queue.name, null, { connection }),
  B: new Worker(queue.name, null, { connection }),
};
async function fetchJob(name) {
  const job = await workers[name].getNextJob(name, { block: false });
  console.log(`worker ${name} gets ${job?.name ?? 'nothing'}`);
  return job;
}
async function finishJob(name, job) {
  await job.moveToCompleted('sent', name, false);
  console.log(`worker ${name} finishes`);
}

// #region shown
await queue.setGlobalConcurrency(1);
await queue.upsertJobScheduler('digest', { every: 60_000 });

const firstRun = await fetchJob('A');
await queue.promoteJobs(); // Make the second run ready now.
await fetchJob('B');

await finishJob('A', firstRun);
await fetchJob('B');
// #endregion

await Promise.all([workers.A.close(), workers.B.close()]);
await queue.obliterate({ force: true });
await queue.close();

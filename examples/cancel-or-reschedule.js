// Adding a jobId again is ignored. changeDelay() reschedules a job, and remove() cancels it.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-cancel-or-reschedule-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);
await queue.obliterate({ force: true });

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const startNextJob = () => worker.getNextJob('token', { block: false });

const HOUR = 3_600_000;
async function dueIn(id) {
  const score = await redis.zscore(queue.toKey('delayed'), id);
  return `due in ${Math.round((score / 4096 - Date.now()) / HOUR)} h`;
}

// #region shown
const jobId = 'booking-42';
const remind = (delay) => queue.add('remind', {}, { jobId, delay });

await remind(2 * HOUR);
await remind(5 * HOUR);
console.log('added again:', await dueIn(jobId));

const job = await queue.getJob(jobId);
await job.changeDelay(5 * HOUR);
console.log('changeDelay:', await dueIn(jobId));

console.log('remove while delayed:', await queue.remove(jobId));

await remind(0); // the id is free again
await startNextJob();
console.log('remove while active:', await queue.remove(jobId));
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

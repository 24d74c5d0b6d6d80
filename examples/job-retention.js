// Cleans out old completed jobs in batches, then limits how many are kept.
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

// #region shown
await runTenJobs(new Worker(queue.name, sendEmail, { connection }));
console.log('kept by default:', await queue.getCompletedCount());

// In production, make this longer than a duplicate can take to arrive.
const graceMs = 0;
let removed;
do removed = await queue.clean(graceMs, 1000, 'completed');
while (removed.length > 0);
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

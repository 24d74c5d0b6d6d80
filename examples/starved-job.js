// A steady stream of urgent jobs starves a low-priority job until its priority is changed.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-starved-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const worker = new Worker(queue.name, null, { connection });

async function addAlertAndRunOneJob() {
  await queue.add('alert', {}, { priority: 1 });
  const job = await worker.getNextJob('lock-token');
  console.log(`ran ${job.name}`);
  await job.moveToCompleted('sent', 'lock-token', false);
}

const digest = await queue.add('digest', {}, { priority: 3 });
for (let i = 0; i < 3; i++) await addAlertAndRunOneJob();

const counts = await queue.getCountsPerPriority([3]);
console.log(`jobs waiting at priority 3: ${counts[3]}`);

await digest.changePriority({ priority: 1 });
await addAlertAndRunOneJob();
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

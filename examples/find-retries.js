// Finds the retries among the delayed jobs and promotes them.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-find-retries-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

async function sendEmail() {
  throw new Error('mail server is down');
}

// #region shown
await queue.add('digest', {}, { delay: 600_000 });
await queue.add('report', {}, { delay: 1_800_000 });
await queue.add('invoice', {}, { attempts: 3, backoff: 900_000 });

const worker = new Worker(queue.name, sendEmail, { connection });
await new Promise((resolve) => worker.once('failed', resolve));
await worker.close();

for (const job of await queue.getDelayed()) {
  if (!job) continue;
  console.log(`${job.name}: attemptsMade is ${job.attemptsMade}`);
  if (job.attemptsMade === 0) continue;
  // The job may have come due in the meantime.
  await job.promote().catch((error) => console.warn(job.id, error.message));
}
console.log(`ready to run: ${await queue.getWaitingCount()}`);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

// A payment fails after the charge. Adding it again does nothing, and
// retrying it is safe because the handler sends an idempotency key.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-retry-a-payment-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const worker = new Worker(queue.name, handler, { connection });
const failed = new Promise((resolve) => worker.once('failed', resolve));
const completed = new Promise((resolve) => worker.once('completed', resolve));

// #region shown
// Like a payment API, this records one charge per idempotency key.
const charges = new Set();
const charge = (key = crypto.randomUUID()) => charges.add(key);

async function handler(job) {
  charge(`charge-${job.data.order}`);
  if (job.attemptsStarted === 1) throw new Error('timed out');
}

await queue.add('pay', { order: 42 }, { jobId: 'order-42' });
await failed;

await queue.add('pay', { order: 42 }, { jobId: 'order-42' });
console.log('after adding again:', await queue.getJobState('order-42'));

for (const job of await queue.getFailed(0, 99)) {
  if (!job) continue;
  console.log(`retrying ${job.id}, which ${job.failedReason}`);
  await job.retry().catch((error) => console.warn(job.id, error.message));
}
const { attemptsStarted } = await completed;
console.log(`runs: ${attemptsStarted}, charges: ${charges.size}`);
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

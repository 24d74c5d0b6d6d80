// Due jobs stay delayed until a busy worker finishes its current job.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-overdue-while-busy-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const overdue = { timestamp: Date.now() - 12_000, delay: 5000 };

async function handler(job) {
  if (job.name === 'bill') {
    await queue.add('report', {}, { ...overdue, priority: 2 });
    await queue.add('digest', {}, overdue);
  }
  const delayed = await queue.getDelayedCount();
  console.log(`running ${job.name}, ${delayed} jobs delayed`);
}

await queue.add('bill', {});
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => {
  worker.on('completed', (job) => job.name === 'report' && resolve());
});
await worker.close();
await queue.obliterate();
await queue.close();

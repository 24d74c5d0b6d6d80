// Jobs with the same priority run in the order they were added.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fifo-within-a-priority-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
for (const jobId of ['zeta', 'alpha', 'mid']) {
  await queue.add('order', {}, { jobId, priority: 1 });
}

const handler = async (job) => console.log(`ran ${job.id}`);
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => worker.once('drained', resolve));
await worker.close();
await queue.obliterate();
await queue.close();

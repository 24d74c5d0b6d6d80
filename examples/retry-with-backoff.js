// A job fails twice and succeeds on its third attempt.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-retry-with-backoff-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const backoff = { type: 'exponential', delay: 100 };
await queue.add('invoice', {}, { attempts: 3, backoff });

async function handler(job) {
  if (job.attemptsMade < 2) throw new Error('server is down');
  console.log(`sent on attempt ${job.attemptsMade + 1}`);
}
const worker = new Worker(queue.name, handler, { connection });
worker.on('failed', (job, error) => {
  console.log(`${error.message}, retrying in ${job.delay} ms`);
});
// #endregion

await new Promise((resolve) => worker.once('completed', resolve));
await worker.close();
await queue.obliterate({ force: true });
await queue.close();

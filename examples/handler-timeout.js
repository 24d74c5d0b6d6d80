// A timeout stops a handler that never resolves from blocking the worker.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-handler-timeout-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });
await queue.add('invoice', { hangs: true });
await queue.add('receipt', {});

async function callApi({ hangs }) {
  if (hangs) await new Promise(() => {});
}

// #region shown
function withTimeout(work, ms) {
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error('timed out')), ms);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}

// The API never answers the request for the invoice.
const handler = (job) => withTimeout(callApi(job.data), 200);
const worker = new Worker(queue.name, handler, { connection });
worker.on('failed', (job, error) => console.log(job.name, error.message));
worker.on('completed', (job) => console.log(job.name, 'completed'));
// #endregion

await new Promise((resolve) => worker.once('completed', resolve));
await worker.close();
await queue.obliterate({ force: true });
await queue.close();

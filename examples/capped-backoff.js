// A custom strategy sets a maximum delay for exponential backoff.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-capped-backoff-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

async function chargeCustomer(job) {
  if (job.attemptsMade < 5) throw new Error('provider is down');
  console.log('invoice paid');
}

// #region shown
const BASE = 10;
const MAX = 50;
function backoffStrategy(attemptsMade) {
  return Math.min(BASE * 2 ** (attemptsMade - 1), MAX);
}

const backoff = { type: 'capped', delay: BASE };
await queue.add('invoice', {}, { attempts: 6, backoff });

const worker = new Worker(queue.name, chargeCustomer, {
  connection,
  settings: { backoffStrategy },
});
worker.on('failed', (job) => {
  console.log(`attempt ${job.attemptsMade} failed, wait ${job.delay} ms`);
});
// #endregion

await new Promise((resolve) => worker.once('completed', resolve));
await worker.close();
await queue.obliterate({ force: true });
await queue.close();

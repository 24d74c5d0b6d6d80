// On SIGTERM, a worker finishes its active job and leaves the rest in the queue.
import { Queue, Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-graceful-shutdown-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });
await queue.add('invoice', {});
await queue.add('receipt', {});

// #region recipe
/** Call this once, with an array of every worker in the process. */
function closeOnShutdown(workers, { deadlineMs, exit = process.exit } = {}) {
  for (const signal of ['SIGTERM', 'SIGINT']) {
    process.on(signal, async () => {
      // close() can hang while Redis is down. Unfinished jobs will stall.
      if (deadlineMs) setTimeout(() => process.exit(1), deadlineMs).unref();
      await Promise.all(workers.map((worker) => worker.close()));
      exit();
    });
  }
}
// #endregion

// #region shown
async function handler(job) {
  console.log('started', job.name);
  process.emit('SIGTERM'); // Simulate a deploy.
  console.log('shutting down');
  await sleep(200);
  console.log('finished', job.name);
}
const worker = new Worker(queue.name, handler, { connection });

await new Promise((exit) => {
  closeOnShutdown([worker], { deadlineMs: 25_000, exit });
});
console.log('safe to exit');
// #endregion

console.log(await queue.getJobCounts('completed', 'active', 'wait'));
await queue.obliterate({ force: true });
await queue.close();

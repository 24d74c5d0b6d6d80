// A job with a short delay does not wait behind a longer one that was added first.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-wake-a-sleeping-worker-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const HOUR = 3_600_000;

// #region shown
await queue.add('welcome', {}, { delay: 6 * HOUR });

const handler = async (job) => console.log(`ran ${job.name}`);
const worker = new Worker(queue.name, handler, { connection });
await new Promise((resolve) => worker.once('drained', resolve));
console.log('nothing is due, so the worker goes to sleep');

const completed = new Promise((resolve) => {
  worker.once('completed', resolve);
});
await queue.add('audit', {}, { delay: 200 });
await completed;
console.log(`${await queue.getDelayedCount()} job is still delayed`);
// #endregion

await worker.close();
await queue.obliterate();
await queue.close();

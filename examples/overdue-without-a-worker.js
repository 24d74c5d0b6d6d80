// An overdue job stays delayed until a worker asks for work.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-overdue-without-a-worker-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const MINUTE = 60_000;

// #region shown
// Added ten minutes ago, with a four-minute delay.
const timestamp = Date.now() - 10 * MINUTE;
const options = { timestamp, delay: 4 * MINUTE };
const report = await queue.add('report', {}, options);
console.log('without a worker:', await report.getState());

const handler = async (job) => console.log(`ran ${job.name}`);
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => {
  worker.on('completed', (job) => job.name === 'report' && resolve());
});
await worker.close();
await queue.obliterate();
await queue.close();

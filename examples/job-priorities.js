// Lower priority numbers run first, and a job whose priority changes joins the back of its new tier.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-job-priorities-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
await queue.add('report', {}, { priority: 2 });
await queue.add('welcome', {}, { priority: 1 });
await queue.add('invoice', {}, { priority: 3 });
await queue.add('digest', {}, { priority: 1 });
const backup = await queue.add('backup', {}, { priority: 4 });
await queue.add('survey', {}, { priority: 2 });

await backup.changePriority({ priority: 1 });

const handler = async (job) => {
  console.log(`ran ${job.name} (priority ${job.priority})`);
};
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => worker.once('drained', resolve));
await worker.close();
await queue.obliterate({ force: true });
await queue.close();

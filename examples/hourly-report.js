// A schedule's next job exists before the current one runs.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-hourly-report-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
await queue.upsertJobScheduler('report', { every: 3_600_000 });

async function handler(job) {
  console.log(`running ${job.name}`);
  const [next] = await queue.getDelayed();
  console.log(`the next ${next.name} is already delayed`);
}
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => worker.once('completed', resolve));
await worker.close();
await queue.obliterate({ force: true });
await queue.close();

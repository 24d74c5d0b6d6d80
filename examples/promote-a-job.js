// job.promote() skips the delay, keeps the priority and succeeds only once.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-promote-a-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
await queue.add('refund', {}, { priority: 1 });
await queue.add('audit', {}, { priority: 2 });
const options = { jobId: 'alert', priority: 1, delay: 8000 };
const alert = await queue.add('alert', {}, options);

await alert.promote();
console.log('first call:', await alert.getState());

try {
  await alert.promote();
} catch (error) {
  if (error.code !== -3) throw error; // -3 means "not delayed"
  console.log('second call:', error.message);
}

const handler = async (job) => console.log(`ran ${job.name}`);
const worker = new Worker(queue.name, handler, { connection });
// #endregion

await new Promise((resolve) => {
  worker.on('completed', (job) => job.name === 'audit' && resolve());
});
await worker.close();
await queue.obliterate();
await queue.close();

// A job's options decide which state it starts in, and a worker moves it on from there.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
// #region shown
const queue = new Queue('course-job-lifecycle-demo', { connection });
// #endregion
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
async function show(job) {
  console.log(`${job.name} is ${await job.getState()}`);
}

// The producer passes a name, some data and options.
await show(await queue.add('invoice', {}));
await show(await queue.add('reminder', {}, { delay: 1000 }));
await show(await queue.add('report', {}, { delay: 3_600_000 }));

// The worker calls its handler, show(), for each job.
const worker = new Worker(queue.name, show, { connection });
// #endregion

await new Promise((resolve) => {
  worker.on('completed', (job) => job.name === 'reminder' && resolve());
});
await worker.close();
await queue.obliterate();
await queue.close();

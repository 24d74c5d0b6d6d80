// Numbering the jobs in each tenant's batch stops a large batch from blocking a small one.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-tenants-take-turns-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
function addBatch(tenant, size) {
  const jobs = Array.from({ length: size }, (_, index) => ({
    name: `${tenant} ${index + 1} of ${size}`,
    opts: { priority: index + 1 },
  }));
  return queue.addBulk(jobs);
}

await addBatch('megacorp', 100);
await addBatch('bakery', 2);
// #endregion

const worker = new Worker(queue.name, null, { connection });
for (let i = 0; i < 5; i++) {
  const job = await worker.getNextJob('token');
  console.log(`ran ${job.name}`);
  await job.moveToCompleted('done', 'token', false);
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

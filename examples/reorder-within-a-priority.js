// changePriority moves a job to the back or the front of its tier.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-reorder-within-a-priority-demo', {
  connection,
});
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const zeta = await queue.add('zeta', {}, { priority: 1 });
await queue.add('alpha', {}, { priority: 1 });
await queue.add('mid', {}, { priority: 1 });

await zeta.changePriority({ priority: 1 });
await printOrder('same priority');

await zeta.changePriority({ priority: 1, lifo: true });
await printOrder('with lifo');

await zeta.changePriority({ lifo: true });
const { priority } = await queue.getJob(zeta.id);
console.log(`lifo alone: priority is now ${priority}`);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

async function printOrder(label) {
  const jobs = await queue.getPrioritized();
  console.log(`${label}: ${jobs.map((job) => job.name).join(', ')}`);
}

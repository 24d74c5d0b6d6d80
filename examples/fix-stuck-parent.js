// By default, a flow's parent waits for a failed child until you step in.
import { FlowProducer, Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-stuck-parent-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);
const flows = new FlowProducer({ connection });
const queueName = queue.name;
await queue.obliterate({ force: true });

/** Runs a worker until no job is ready. The job `fail` throws an error. */
async function runAll({ fail } = {}) {
  async function handler(job) {
    if (job.name === fail) throw new Error('declined');
  }
  const worker = new Worker(queueName, handler, { connection });
  await new Promise((resolve) => worker.once('drained', resolve));
  await worker.close();
}

// #region recipe
/** Only reads. `queue` holds the children, and `redis` is an ioredis client. */
async function findBlockingChildren(queue, redis) {
  const children = [];
  for (let start = 0; ; start += 100) {
    const failed = await queue.getJobs(['failed'], start, start + 99, true);
    if (failed.length === 0) return children;
    for (const job of failed.filter((job) => job?.parentKey)) {
      // This set holds the children that the parent is still waiting for.
      const pending = `${job.parentKey}:dependencies`;
      if (await redis.sismember(pending, queue.toKey(job.id))) {
        children.push(job);
      }
    }
  }
}
// #endregion

// #region shown
async function shipAfterFailedCharge(opts) {
  const children = [{ name: 'charge', queueName, opts }];
  const { job } = await flows.add({ name: 'ship', queueName, children });
  await runAll({ fail: 'charge' });
  return job;
}

const stuck = await shipAfterFailedCharge({});
console.log('ship, by default:', await stuck.getState());

for (const option of ['failParentOnFailure', 'ignoreDependencyOnFailure']) {
  const ship = await shipAfterFailedCharge({ [option]: true });
  console.log(`ship, with ${option}:`, await ship.getState());
}

for (const child of await findBlockingChildren(queue, redis)) {
  console.log(`\nretrying ${child.name}, which was ${child.failedReason}`);
  await child.retry().catch((error) => console.warn(child.id, error.message));
}
await runAll();
console.log('the stuck ship job:', await stuck.getState());
// #endregion

await flows.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// A stalled job runs twice, but an idempotent handler only charges once.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-idempotent-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, {
  connection,
  stalledInterval: 20,
});
const takeJob = () => worker.getNextJob('token', { block: false });

/** Drops the job's lock and waits for BullMQ to notice. */
async function simulateCrash(job) {
  const stalled = new Promise((resolve) => worker.once('stalled', resolve));
  await redis.del(queue.toKey(`${job.id}:lock`));
  await worker.startStalledCheckTimer();
  await stalled;
}

// Like a payment API, this records one charge per idempotency key.
// A new charge is pending, like a bank debit.
const charges = new Map();
const isPaidOrPending = (id) =>
  [...charges.values()]
    .filter(({ reference }) => reference === id)
    .some(({ status }) => status === 'succeeded' || status === 'pending');
const charge = ({ reference, key = crypto.randomUUID() }) =>
  charges.set(key, { reference, status: 'pending' });

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });
  charges.clear();

  // #region shown
  // Your database has a row for each payment that is due.
  const rows = { 'pay-42': { id: 'pay-42', declines: 0 } };

  const handler = ({ data }) => {
    const { id, declines } = rows[data.id];
    if (!withFix) return charge({ reference: id });
    if (isPaidOrPending(id)) return; // Asks the payment service.
    return charge({ reference: id, key: `${id}-${declines}` });
  };

  await queue.add('yours', { id: 'pay-42' });
  const job = await takeJob();
  handler(job);
  await simulateCrash(job);
  handler(await takeJob());
  console.log('charges:', charges.size);
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// A payment fails after the charge. Adding it again does nothing, and
// retrying it is safe because the handler is idempotent.
import { Queue, UnrecoverableError, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-retry-a-payment-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// Your database has a row for each payment that is due.
const rows = { 'pay-42': { id: 'pay-42', declines: 0 } };
const loadPayment = async (id) => rows[id];
const saveDeclines = async (id, count) => (rows[id].declines = count);

// Like a payment API, this records one charge per idempotency key.
// A new charge is pending, like a bank debit, and the first reply is lost.
const charges = new Map();
let requests = 0;
const isPaidOrPending = async (id) =>
  [...charges.values()]
    .filter(({ reference }) => reference === id)
    .some(({ status }) => status === 'succeeded' || status === 'pending');
async function charge({ reference, key = crypto.randomUUID() }) {
  charges.set(key, { reference, status: 'pending' });
  if (++requests === 1) throw new Error('timed out');
  return { declined: false };
}

const worker = new Worker(queue.name, handler, { connection });
const failed = new Promise((resolve) => worker.once('failed', resolve));
const completed = new Promise((resolve) => worker.once('completed', resolve));

// #region shown
async function handler(job) {
  const { id, declines } = await loadPayment(job.data.id);
  if (await isPaidOrPending(id)) return; // Asks the payment service.

  const key = `${id}-${declines}`;
  const { declined } = await charge({ reference: id, key });
  if (declined) {
    await saveDeclines(id, declines + 1);
    throw new UnrecoverableError('declined');
  }
}

await queue.add('pay', { id: 'pay-42' }, { jobId: 'pay-42' });
await failed;

await queue.add('pay', { id: 'pay-42' }, { jobId: 'pay-42' });
console.log('after adding again:', await queue.getJobState('pay-42'));

for (const job of await queue.getFailed(0, 99)) {
  if (!job) continue;
  console.log(`retrying ${job.id}, which ${job.failedReason}`);
  await job.retry().catch((error) => console.warn(job.id, error.message));
}
const { attemptsStarted } = await completed;
console.log(`runs: ${attemptsStarted}, charges: ${charges.size}`);
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// A retry reorders one customer's jobs, unless each job waits for the one before it.
import { DelayedError, Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-customer-order-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

// A stand-in for your database: the changes applied to each account.
let accounts;
const lastApplied = async (customer) => accounts[customer].length;
async function applyChange(job) {
  if (job.name === 'subscribe' && job.attemptsMade === 0) {
    throw new Error('timeout');
  }
  accounts[job.data.customer].push(job.name);
}

// #region shown
async function applyInOrder(job, token) {
  const { customer, sequence } = job.data;
  const last = await lastApplied(customer);
  if (sequence <= last) return; // Already applied.
  if (sequence > last + 1) {
    await job.moveToDelayed(Date.now() + 200, token);
    throw new DelayedError();
  }
  // Save the change and its sequence number in one transaction.
  await applyChange(job);
}

// #endregion
for (const handler of [applyChange, applyInOrder]) {
  await queue.obliterate({ force: true });
  accounts = { ann: [] };

  // #region shown
  // The first attempt at subscribe fails.
  const changes = ['subscribe', 'upgrade', 'cancel'];
  for (const [index, name] of changes.entries()) {
    const data = { customer: 'ann', sequence: index + 1 };
    await queue.add(name, data, { priority: 1, attempts: 2 });
  }
  const worker = new Worker(queue.name, handler, { connection });
  // #endregion

  await new Promise((resolve) => {
    let remaining = changes.length;
    worker.on('completed', () => --remaining === 0 && resolve());
  });
  await worker.close();
  const label = handler === applyInOrder ? 'With' : 'Without';
  console.log(`${label} applyInOrder: ${accounts.ann.join(', ')}`);
}

await queue.obliterate({ force: true });
await queue.close();

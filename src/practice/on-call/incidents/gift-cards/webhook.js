import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'localhost' };
const queue = new Queue('cards', { connection });
const redis = new Redis(connection);

// The payment provider calls this at least once for each order that is paid.
async function onPaid({ order, customer }) {
  const options = {
    jobId: order,
    removeOnComplete: { count: 3 }, // Redis is short of memory.
  };
  await queue.add('issue', { order, customer }, options);
}

// The provider's calls arrive on a list.
while (true) {
  const [, call] = await redis.blpop('calls', 0);
  await onPaid(JSON.parse(call));
}

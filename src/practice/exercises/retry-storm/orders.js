import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'localhost' };
const queue = new Queue('shipping', { connection });
const redis = new Redis(connection);

const options = {
  attempts: 3,
  backoff: { type: 'exponential', delay: 10_000 },
};
for (const order of await redis.smembers('orders')) {
  await queue.add('ship', { order }, options);
}

new Worker('shipping', callWarehouse, { connection });

// Stands in for an HTTP request.
async function callWarehouse({ data: { order } }) {
  await redis.rpush('calls', order);
  const [, status] = await redis.blpop(`reply:${order}`, 0);
  if (status !== '200') throw new Error(`HTTP ${status}`);
}

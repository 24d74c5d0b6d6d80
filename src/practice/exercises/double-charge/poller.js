// Two copies of this file run at the same time.
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const redis = new Redis();

// Stands in for an HTTP request to the payment provider.
async function charge(invoice) {
  await redis.rpush('charges', invoice);
  await sleep(300);
}

while (true) {
  // Each invoice's score is its due time.
  const due = await redis.zrangebyscore('invoices', 0, Date.now());
  for (const invoice of due) {
    await charge(invoice);
    await redis.zrem('invoices', invoice);
  }
  await sleep(1000);
}

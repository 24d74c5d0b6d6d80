// Approves refunds and plays the bank, at the far end of an unreliable network.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const queue = new Queue('refunds', { connection });
const redis = new Redis(connection);
const orders = new Map();
const keys = new Set();
const between = (low, high) => low + Math.floor(Math.random() * (high - low));
let count = 0;

// `loses` says what the network drops: the first request, or the first reply.
async function approve(order, dollars, loses) {
  const account = orders.get(order) ?? { order, owed: 0, paid: 0 };
  orders.set(order, { ...account, owed: account.owed + dollars, loses });
  const data = { refundId: `R-${++count}`, order, dollars };
  const { id } = await queue.add('refund', data, {
    attempts: 3,
    backoff: 60_000,
    stackTraceLimit: 0,
  });
  console.log(`support approved $${dollars} for order ${order} (job ${id})`);
  await sleep(between(70_000, 120_000));
}

async function runBank() {
  const inbox = new Redis(connection);
  while (true) {
    const [, request] = await inbox.blpop('bank', 0);
    const { order, dollars, idempotencyKey, replyTo } = JSON.parse(request);
    const account = orders.get(order) ?? {};
    const { loses } = account;
    account.loses = undefined;
    if (loses === 'request') continue;
    await sleep(between(300, 900));
    if (!keys.has(JSON.stringify(idempotencyKey))) {
      account.paid += dollars;
      console.log(`the bank paid $${dollars} for order ${order}`);
    }
    if (idempotencyKey) keys.add(JSON.stringify(idempotencyKey));
    if (loses !== 'reply') await redis.rpush(replyTo, 'OK');
  }
}
void runBank();
const deadline = sleep(55 * 60_000);
const quietSpell = sleep(15 * 60_000);

await approve(7730, between(5, 40));
await approve(7731, 18, 'reply');
await approve(7732, between(5, 40));
await approve(7733, between(5, 40));
await approve(7734, 42, 'reply');
await quietSpell;

// Someone returns two identical mugs, one at a time.
await approve(7735, 9);
await approve(7735, 9);
await approve(7736, between(5, 40), 'request');
await sleep(5 * 60_000);

// The queue is recreated, so its job ids start again at 1.
await queue.obliterate({ force: true });
for (let order = 7737; order <= 7741; order++) {
  await approve(order, between(5, 40), ['request', 'reply'][between(0, 3)]);
}
// A third mug comes back. Like the first, its refund is job 6.
await approve(7735, 9);

await deadline;
console.log('report', JSON.stringify([...orders.values()]));
process.exit(0);

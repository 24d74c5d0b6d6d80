// Approves refunds and plays the bank, at the far end of an unreliable network.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  connection,
  redis,
  report,
  restart,
  scale,
  until,
} from '../../../exercises/supervisor.js';

const queue = new Queue('refunds', { connection });
const orders = new Map();
const keys = new Set();
const between = (low, high) => low + Math.floor(Math.random() * (high - low));
let count = 0;

// `loses` lists what the network drops in each attempt: its request or its reply.
// With a `downtime` in ms, the worker is killed while it waits for that reply.
function createJob(order, dollars, loses = [], downtime = 0) {
  const account = orders.get(order) ?? { order, owed: 0, paid: 0 };
  orders.set(order, {
    ...account,
    owed: account.owed + dollars,
    loses,
    downtime,
  });
  const data = { refundId: `R-${++count}`, order, dollars };
  const opts = { attempts: 3, backoff: 60_000, stackTraceLimit: 0 };
  return { name: 'refund', data, opts };
}

async function approve(order, dollars, ...faults) {
  const [{ id }] = await queue.addBulk([createJob(order, dollars, ...faults)]);
  console.log(`support approved $${dollars} for order ${order} (job ${id})`);
  await sleep(between(70_000, 120_000));
}

async function runBank() {
  const inbox = new Redis(connection);
  while (true) {
    const [, request] = await inbox.blpop('bank', 0);
    const { order, dollars, idempotencyKey, replyTo } = JSON.parse(request);
    const account = orders.get(order) ?? {};
    const loses = account.loses?.shift();
    if (loses && account.downtime) void restart(account.downtime);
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

await approve(7730, between(5, 40));
await approve(7731, 18, ['reply']);
await approve(7732, between(5, 40));
await approve(7733, between(5, 40));
await approve(7734, 42, ['reply']);

// The call comes at minute 14.
await until(15);
// Someone returns two identical mugs, one at a time.
await approve(7735, 9);
await approve(7735, 9);
await approve(7736, between(5, 40), ['request', 'request']);
await approve(7737, between(5, 40), ['request'], 50);
await approve(7738, between(5, 40), ['reply'], 50);
await sleep(5 * 60_000);

// The queue is recreated, so its job ids start again at 1.
await queue.obliterate({ force: true });
for (let order = 7739; order <= 7743; order++) {
  const lost = ['request', 'reply'][between(0, 3)];
  await approve(order, between(5, 40), [lost]);
}
// A third mug comes back. Like the first, its refund is job 6.
await approve(7735, 9);

// A key has to last until the final attempt, and through an outage.
await approve(7744, between(5, 40), ['reply', 'reply']);
await sleep(5 * 60_000);
await approve(7745, between(5, 40), ['reply'], 15 * 60_000);

// A recall is approved all at once, and each order has two identical refunds.
const recall = Array.from({ length: 12 * scale }, (_, n) => 7800 + (n >> 1));
console.log('support approved two refunds of $15 for each order in a recall');
await queue.addBulk(recall.map((order) => createJob(order, 15)));

await until(80);
report([...orders.values()].filter(({ order }) => order > 7734));

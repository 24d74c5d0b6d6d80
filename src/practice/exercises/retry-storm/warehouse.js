// Goes down at the first call. Once it is up, over 40 calls in a second crash it.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const redis = new Redis();
const start = Date.now();
const orders = new Map();
for (let n = 0; n < 100; n++) {
  const id = `order-${n * 100 + Math.floor(Math.random() * 100)}`;
  orders.set(id, { id, refusals: [], shipments: 0 });
}
const crashes = [];
let hasBeenCalled = false;
let isUp = true;
let recent = [];
let peak = 0;

const countLeft = () =>
  [...orders.values()].filter((order) => order.shipments === 0).length;

function goDown(reason) {
  console.log(`down: ${reason}`);
  isUp = false;
  setTimeout(recover, 4000 + Math.floor(Math.random() * 1000));
}

function recover() {
  console.log(`up again, with ${countLeft()} orders left to ship`);
  isUp = true;
}

function handle(order) {
  if (!order) return 404;
  if (!hasBeenCalled) goDown('maintenance');
  hasBeenCalled = true;
  const now = Date.now() - start;
  if (isUp) {
    recent = [...recent.filter((at) => at > now - 1000), now];
    peak = Math.max(peak, recent.length);
    if (recent.length > 40) {
      crashes.push(now);
      goDown('too many calls');
    }
  }
  // Even a healthy service fails now and then.
  if (!isUp || (order.refusals.length === 0 && Math.random() < 0.1)) {
    order.refusals.push({ at: now, wasDown: !isUp });
    return 503;
  }
  if (++order.shipments === 1 && countLeft() === 0) console.log('all shipped');
  return 200;
}

setTimeout(async () => {
  const queue = new Queue('shipping', { connection: { host: 'localhost' } });
  const failed = await queue.getFailed();
  const results = [...orders.values()].map(({ id, refusals, shipments }) => ({
    id,
    shipments,
    refusalCount: refusals.length,
    lastRefusal: refusals.at(-1),
    hasFailed: failed.some((job) => job.data.order === id),
  }));
  console.log('report', JSON.stringify({ crashes, peak, orders: results }));
}, 120_000);

await redis.sadd('orders', [...orders.keys()]);
while (true) {
  const [, id] = await redis.blpop('calls', 0);
  await redis.rpush(`reply:${id}`, handle(orders.get(id)));
}

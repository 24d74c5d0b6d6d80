// Starts with an outage. Once it is up, over 40 calls in a second crash it.
import { Redis } from 'ioredis';

const redis = new Redis();
const start = Date.now();
const orders = Array.from(
  { length: 100 },
  (_, n) => `order-${n * 100 + Math.floor(Math.random() * 100)}`,
);
const unshipped = new Set(orders);
const crashes = [];
let isUp = false;
let recent = [];
let peak = 0;

function goDown(reason) {
  console.log(`down: ${reason}`);
  isUp = false;
  setTimeout(recover, 4000 + Math.floor(Math.random() * 1000));
}

function recover() {
  console.log(`up again, with ${unshipped.size} orders left to ship`);
  isUp = true;
}

function handle(order) {
  if (!isUp) return 503;
  const now = Date.now() - start;
  recent = [...recent.filter((at) => at > now - 1000), now];
  peak = Math.max(peak, recent.length);
  if (recent.length > 40) {
    crashes.push(now);
    goDown('too many calls');
    return 503;
  }
  if (unshipped.delete(order) && !unshipped.size) console.log('all shipped');
  return 200;
}

setTimeout(() => {
  const report = { crashes, peak, unshipped: unshipped.size };
  console.log('report', JSON.stringify(report));
}, 120_000);

goDown('maintenance');
await redis.sadd('orders', orders);
while (true) {
  const [, order] = await redis.blpop('calls', 0);
  await redis.rpush(`reply:${order}`, handle(order));
}

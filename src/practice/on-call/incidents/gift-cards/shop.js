// Plays the payment provider for three days, and issues the cards.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const MINUTE = 60_000;
const connection = { host: 'localhost' };
const redis = new Redis(connection);
const start = Date.now();
const orders = [];
const until = (minutes) => sleep(start + minutes * MINUTE - Date.now());

// The provider repeats its call after each of the delays in `repeats`.
async function pay(customer, ...repeats) {
  const order = `order-${501 + orders.length}`;
  orders.push({ order, paidAt: Date.now(), issued: [] });
  const call = () => redis.rpush('calls', JSON.stringify({ order, customer }));
  await call();
  for (const ms of repeats) setTimeout(call, ms);
  await sleep(8000 + Math.random() * 4000);
}

async function issue({ data }) {
  orders.find(({ order }) => order === data.order)?.issued.push(Date.now());
  const card = Math.random().toString(36).slice(2, 8).toUpperCase();
  console.log(`issued card ${card} to ${data.customer} for ${data.order}`);
}
const worker = new Worker('cards', issue, {
  connection,
  drainDelay: 3600,
  lockDuration: 60 * MINUTE,
  stalledInterval: 60 * MINUTE,
});

await pay('ann');
await pay('bob', 65_000);
await pay('cho', 5000);
await pay('dev');
await pay('eve');

// A rush, with a restart of the webhook at 10:30, and some very late repeats.
await until(10);
await pay('fay', 59.9 * MINUTE);
await pay('fay');
for (let n = 1; n <= 12; n++) {
  await pay(`guest-${n}`, (1 + Math.random() * 58) * MINUTE);
}
await until(69.7);
await pay('gus');

await until(49 * 60);
const old = orders.map(({ order }) => order);
for (let n = 1; n <= 10; n++) await pay(`visitor-${n}`);
await sleep(MINUTE);

// Looks for old orders everywhere but in the events stream, which trims itself.
const READ = {
  string: (key) => redis.get(key),
  hash: (key) => redis.hgetall(key),
  list: (key) => redis.lrange(key, 0, -1),
  set: (key) => redis.smembers(key),
  zset: (key) => redis.zrange(key, 0, -1),
};
const leftovers = [];
for (const key of await redis.keys('*')) {
  const text = JSON.stringify([key, await READ[await redis.type(key)]?.(key)]);
  if (old.some((order) => text.includes(order))) leftovers.push(key);
}
console.log('report', JSON.stringify({ orders, leftovers }));
process.exit(0);

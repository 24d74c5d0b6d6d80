// Plays the payment provider for three days, and issues the cards.
import { setTimeout as sleep } from 'node:timers/promises';
import {
  QuietWorker,
  redis,
  report,
  restart,
  scale,
  send,
  until,
} from '../../../exercises/supervisor.js';

const MINUTE = 60_000;
const orders = new Map();

// The provider repeats its call after each of the delays in `repeats`.
function call(customer, ...repeats) {
  const order = `order-${501 + orders.size}`;
  orders.set(order, { order, paidAt: Date.now(), issued: [] });
  for (const ms of repeats) setTimeout(send, ms, { order, customer });
  return { order, customer };
}

async function pay(customer, ...repeats) {
  await send(call(customer, ...repeats));
  await sleep(8000 + Math.random() * 4000);
}

async function issue({ data }) {
  orders.get(data.order)?.issued.push(Date.now());
  if (data.customer === 'crowd') return;
  const card = Math.random().toString(36).slice(2, 8).toUpperCase();
  console.log(`issued card ${card} to ${data.customer} for ${data.order}`);
}
const worker = new QuietWorker('cards', issue);

await pay('ann');
await pay('bob', 65_000);
await pay('cho', 5000);
await pay('dev');
await pay('eve');

// The call comes at minute 5. Then there is a rush, with some very late repeats.
await until(10);
await pay('fay', 59.9 * MINUTE);
await pay('fay', 1);
for (let n = 1; n <= 6; n++) {
  await pay(`guest-${n}`, (1 + Math.random() * 58) * MINUTE);
}
await send(...Array.from({ length: 110 * scale }, () => call('crowd')));
await until(30);
await restart(10_000);
await until(69.7);
await pay('gus');

await until(49 * 60);
// The first five orders were the old code's to clear out.
const old = [...orders.keys()].slice(5);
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
for (const key of (await redis.keys('*')).toSorted()) {
  const text = JSON.stringify([key, await READ[await redis.type(key)]?.(key)]);
  const order = old.find((each) => text.includes(each));
  if (order) leftovers.push({ key, order });
}
report({ orders: [...orders.values()].slice(5), leftovers });

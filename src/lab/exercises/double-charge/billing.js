// Schedules 20 invoices and records every charge.
import { Redis } from 'ioredis';

const redis = new Redis();
const invoices = [];
setTimeout(() => console.log('report', JSON.stringify(invoices)), 29_000);

for (let n = 1; n <= 20; n++) {
  const id = `invoice-${n}`;
  const due = Date.now() + Math.floor((n + Math.random()) * 1000);
  invoices.push({ id, due, charges: [] });
  await redis.zadd('invoices', due, id);
}

while (true) {
  const [, id] = await redis.blpop('charges', 0);
  const invoice = invoices.find((each) => each.id === id);
  invoice?.charges.push(Date.now());
  console.log(`charged ${id}${invoice?.charges.length > 1 ? ' again' : ''}`);
}

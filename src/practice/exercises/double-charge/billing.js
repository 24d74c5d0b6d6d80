// Schedules two batches of 10 invoices and records every charge.
// One poller is shut down between the batches, when it has nothing to do.
import { Redis } from 'ioredis';

const redis = new Redis();
const invoices = [];
let number = Math.floor(Math.random() * 900);

async function scheduleBatch() {
  for (let n = 0; n < 10; n++) {
    const id = `invoice-${++number}`;
    const due = Date.now() + Math.floor((n + Math.random()) * 800);
    invoices.push({ id, due, charges: [] });
    await redis.zadd('invoices', due, id);
  }
}

setTimeout(scheduleBatch, 15_000);
setTimeout(() => console.log('report', JSON.stringify(invoices)), 34_000);
await scheduleBatch();

const charges = new Redis();
while (true) {
  const [, id] = await charges.blpop('charges', 0);
  const invoice = invoices.find((each) => each.id === id);
  invoice?.charges.push(Date.now());
  console.log(`charged ${id}${invoice?.charges.length > 1 ? ' again' : ''}`);
}

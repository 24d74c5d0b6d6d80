// Opens five lots, bids on them, and records when each one closes.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const MINUTE = 60_000;
const connection = { host: 'localhost' };
const redis = new Redis(connection);
const start = Date.now();
const lots = [];
const until = (minutes) => sleep(start + minutes * MINUTE - Date.now());
const send = (request) => redis.rpush('requests', JSON.stringify(request));
const time = (ms) => new Date(ms).toISOString().slice(11, 16);

// Times are in minutes since 19:00.
async function sell(lot, opens, ends, bids) {
  await until(opens);
  const sale = { lot, endsAt: start + ends * MINUTE, closes: [] };
  lots.push(sale);
  console.log(`${lot} opened, ends at ${time(sale.endsAt)}`);
  await send({ action: 'open', lot, endsAt: sale.endsAt });
  for (const minute of bids) {
    await until(minute + Math.random() * 0.8);
    if (sale.endsAt - Date.now() <= 5 * MINUTE) sale.endsAt += 2 * MINUTE;
    console.log(`bid on ${lot}, ends at ${time(sale.endsAt)}`);
    await send({ action: 'bid', lot });
  }
}

async function close({ data }) {
  lots.find(({ lot }) => lot === data.lot)?.closes.push(Date.now());
  console.log(`${data.lot} closed`);
}

// A worker normally polls every 10 seconds, which is slow to simulate for hours.
class QuietWorker extends Worker {
  get maximumBlockTimeout() {
    return 300;
  }
}
const worker = new QuietWorker('auctions', close, {
  connection,
  drainDelay: 300,
  lockDuration: 5 * MINUTE,
  stalledInterval: 5 * MINUTE,
});

const later = 95 + Math.floor(Math.random() * 10);
await Promise.all([
  sell('lot-16', 0, 45, [12, 31]),
  sell('lot-17', 0, 60, [24, 57]),
  sell('lot-18', 20, 100, [66]),
  sell('lot-19', 85, later, [later - 4, later - 1, later + 2]),
  sell('lot-20', 90, 110, [103, 109]),
]);

await until(125);
console.log('report', JSON.stringify(lots));
process.exit(0);

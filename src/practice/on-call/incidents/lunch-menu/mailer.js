// Sends the menu for five days, and records when it went out.
import { Queue, Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const HOUR = 3_600_000;
const connection = { host: 'localhost' };
const sent = [];

// A worker normally polls every 10 seconds, which is slow to simulate for days.
class QuietWorker extends Worker {
  get maximumBlockTimeout() {
    return 3600;
  }
}

async function sendMenu() {
  sent.push(Date.now());
  const subscribers = 400 + Math.floor(Math.random() * 20);
  console.log(`sending the menu to ${subscribers} subscribers`);
  await sleep(subscribers * 20);
  console.log('menu sent');
}
const worker = new QuietWorker('menus', sendMenu, {
  connection,
  drainDelay: 3600,
  lockDuration: HOUR,
  stalledInterval: HOUR,
});

const start = Date.now();
await sleep(5 * 24 * HOUR - 4 * HOUR);

// The schedule has to carry on after these five days.
const schedulers = await new Queue('menus', { connection }).getJobSchedulers();
const pending = schedulers.filter(({ next }) => next > Date.now());
const hasNextRun = pending.length > 0;
const hasEnd = schedulers.some(({ limit, endDate }) => limit || endDate);
console.log('report', JSON.stringify({ start, sent, hasNextRun, hasEnd }));
process.exit(0);

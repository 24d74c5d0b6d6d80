// Sends the menu for five days, and records when it went out.
import { Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const HOUR = 3_600_000;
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
  connection: { host: 'localhost' },
  drainDelay: 3600,
  lockDuration: HOUR,
  stalledInterval: HOUR,
});

const start = Date.now();
await sleep(5 * 24 * HOUR - 4 * HOUR);
console.log('report', JSON.stringify({ start, sent }));
process.exit(0);

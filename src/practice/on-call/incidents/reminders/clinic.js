// Schedules and cancels campaigns, and records every text that is sent.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const queue = new Queue('texts', { connection });
const redis = new Redis(connection);
const reminders = [];
const campaigns = [];
const at = (hour) => new Date().setHours(0, 0, 0, 0) + hour * 3_600_000;
const until = (hour) => sleep(at(hour + Math.random() / 4) - Date.now());
const send = (request) => redis.rpush('requests', JSON.stringify(request));

async function schedule(campaign, hour) {
  const names = ['ann', 'bob', 'cho'];
  const patients = names.slice(0, 2 + Math.floor(Math.random() * 2));
  const request = { campaign, sendAt: at(hour), patients };
  campaigns.push({ ...request, isCancelled: false, sent: [] });
  console.log(`campaign ${campaign} scheduled`);
  await send({ action: 'schedule', ...request });
}

async function cancel(campaign) {
  const found = campaigns.find((each) => each.campaign === campaign);
  found.isCancelled = true;
  console.log(`campaign ${campaign} cancelled`);
  await send({ action: 'cancel', campaign, sendAt: found.sendAt });
}

async function sendText({ name, data }) {
  if (name === 'reminders') {
    reminders.push(Date.now());
    console.log(`sent ${3 + Math.floor(Math.random() * 9)} reminders`);
    return;
  }
  const found = campaigns.find(({ campaign }) => campaign === data.campaign);
  found?.sent.push({ patient: data.patient, at: Date.now() });
  console.log(`sent ${data.campaign} to ${data.patient}`);
}

// A worker normally polls every 10 seconds, which is slow to simulate for hours.
class QuietWorker extends Worker {
  get maximumBlockTimeout() {
    return 3600;
  }
}
const options = {
  connection,
  drainDelay: 3600,
  lockDuration: 3_600_000,
  stalledInterval: 3_600_000,
};
const worker = new QuietWorker('texts', sendText, options);

await until(8.1);
await schedule('check-up', 9.5);
await until(8.5);
await schedule('whitening', 11);
await until(9.6);
await schedule('braces', 16);
await until(10.1);
await cancel('whitening');
await until(10.5);
console.log('worker restarted for a deploy');
await worker.close();
new QuietWorker('texts', sendText, options);
await until(14.6);
await schedule('floss', 16);
await schedule('hygienist', 17);
await until(15.1);
await cancel(Math.random() < 0.5 ? 'braces' : 'floss');
await until(17.2);

// A job's hash is left over if its id is in none of the queue's lists or sets.
const leftovers = [];
for (const key of await redis.keys('bull:texts:*')) {
  if ((await redis.type(key)) !== 'hash') continue;
  if (!(await redis.hexists(key, 'timestamp'))) continue;
  const state = await queue.getJobState(key.slice('bull:texts:'.length));
  if (state === 'unknown') leftovers.push(key);
}
console.log('report', JSON.stringify({ reminders, campaigns, leftovers }));
process.exit(0);

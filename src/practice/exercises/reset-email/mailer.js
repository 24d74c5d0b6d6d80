// Requests 31 newsletters and 3 resets, and sends one email at a time.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const redis = new Redis(connection);
const random = (min, max) => min + Math.floor(Math.random() * (max - min));
const emails = [];
let readers = 0;
let sent = 0;
let freeSince = Date.now();
let idle = 0;

async function request(kind, to = `reader-${++readers}`) {
  emails.push({ kind, to, requestedAt: Date.now(), waits: [] });
  await redis.rpush('requests', JSON.stringify({ kind, to }));
}

async function send({ name, data }) {
  const oldest = emails.find(({ waits }) => waits.length === 0);
  if (oldest) idle += Date.now() - Math.max(freeSince, oldest.requestedAt);
  const email = emails.find(({ to }) => to === data.to);
  email?.waits.push(Date.now() - email.requestedAt);
  console.log(`sending ${name} to ${data.to}`);
  // The mail server is fast at first, and then slows down.
  await sleep(++sent <= 8 ? 200 : random(700, 1000));
  freeSince = Date.now();
}
const worker = new Worker('emails', send, { connection });
const deadline = sleep(30_000);

for (let n = 0; n < 25; n++) await request('newsletter');
for (const customer of ['ann', 'bob', 'cho']) {
  await sleep(random(2500, 5500));
  console.log(`${customer} asks for a password reset`);
  await request('reset', customer);
  await request('newsletter');
  await request('newsletter');
}

await deadline;
console.log('report', JSON.stringify({ emails, idle }));
await worker.close();

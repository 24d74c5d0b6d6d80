// Requests 20 newsletters and 3 resets, and sends one email a second.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const redis = new Redis(connection);
const emails = [];

async function request(kind, to) {
  emails.push({ kind, to, requestedAt: Date.now(), waits: [] });
  await redis.rpush('requests', JSON.stringify({ kind, to }));
}

async function send({ name, data }) {
  const email = emails.find(({ to }) => to === data.to);
  email?.waits.push(Date.now() - email.requestedAt);
  console.log(`sending ${name} to ${data.to}`);
  await sleep(1000);
}
const worker = new Worker('emails', send, { connection });
const deadline = sleep(30_000);

for (let n = 1; n <= 20; n++) await request('newsletter', `reader-${n}`);
for (const customer of ['ann', 'bob', 'cho']) {
  await sleep(3000 + Math.floor(Math.random() * 2000));
  console.log(`${customer} asks for a password reset`);
  await request('reset', customer);
}

await deadline;
console.log('report', JSON.stringify(emails));
await worker.close();

import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'localhost' };
const queue = new Queue('emails', { connection });

async function sendNewsletter(to) {
  await queue.add('newsletter', { to });
}

async function sendReset(to) {
  await queue.add('reset', { to }, { priority: 1 });
}

// Requests from the website arrive on a list.
const redis = new Redis(connection);
while (true) {
  const [, request] = await redis.blpop('requests', 0);
  const { kind, to } = JSON.parse(request);
  await (kind === 'reset' ? sendReset(to) : sendNewsletter(to));
}

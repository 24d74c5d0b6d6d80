// Adds the newsletter job, and delivers at most one email a second.
import { Queue } from 'bullmq';
import Redis from 'ioredis';

const connection = { host: 'localhost' };
const queue = new Queue('mail', { connection });
const redis = new Redis(connection);
const start = Date.now();
const emails = [];
let dropped = 0;

await queue.add('newsletter', { first: 1, last: 100 });

while (Date.now() - start < 230_000) {
  const email = await redis.blpop('outbox', 5);
  if (!email) continue;
  const at = Date.now() - start;
  const subscriber = Number(email[1]);
  if (at - emails.at(-1)?.at < 900) {
    console.log('too fast, dropped', subscriber);
    dropped++;
  } else emails.push({ subscriber, at });
}

// The event stream remembers a failure even if the job was retried or removed.
const events = await redis.xrange(queue.toKey('events'), '-', '+');
const [, fields] = events.find(([, [, event]]) => event === 'failed') ?? [];
const failure = fields?.[fields.indexOf('failedReason') + 1];
const unfinished = await queue.getJobCountByTypes(
  'active',
  'waiting',
  'prioritized',
  'delayed',
);
console.log('report', JSON.stringify({ emails, dropped, failure, unfinished }));
process.exit(0);

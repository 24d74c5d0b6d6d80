/** What to write instead of the packages and syntax that the lab does not support. */

export const BULL_WARNING =
  'If Bull has used this queue, a BullMQ worker will silently stop its schedules, so use a new queue name or prefix. Recreate the schedules there, then remove the old ones with Bull, and let Bull finish its remaining jobs.';

const BULL = `The lab does not support Bull, only its successor, BullMQ. ${BULL_WARNING} The equivalent code is:

import { Queue, Worker } from 'bullmq';
const connection = { host: '127.0.0.1', port: 6379 };
const queue = new Queue('mail', { connection });
// Instead of queue.process(handler). The worker also emits 'completed' and 'failed'.
new Worker('mail', async (job) => console.log(job.data), { connection });
// Instead of queue.add(data, options). Every job has a name.
await queue.add('welcome', { to: 'ada' }, { delay: 200 });
`;

const NODE_REDIS = `The lab does not support the redis package (node-redis), only ioredis. The equivalent is:

import Redis from 'ioredis';
// Instead of createClient() and connect().
const client = new Redis(process.env.REDIS_URL);
// Commands are in lower case and take the same arguments as in redis-cli.
await client.zadd('scores', 10, 'ada');
console.log(await client.zrange('scores', 0, -1, 'WITHSCORES'));
`;

const WITHOUT_DECORATORS = `import { Queue, Worker } from 'bullmq';
const connection = { host: '127.0.0.1', port: 6379 };
// Instead of @Processor('mail'). The function is the body of process(job).
const worker = new Worker('mail', async (job) => console.log(job.data), { connection });
// Instead of @OnWorkerEvent('completed').
worker.on('completed', (job) => console.log(job.id, 'completed'));
// Instead of @InjectQueue('mail').
const queue = new Queue('mail', { connection });
await queue.add('welcome', { to: 'ada' });
`;

export const NEST = `The lab does not support NestJS. The equivalent in plain BullMQ is:\n\n${WITHOUT_DECORATORS}`;

export const DECORATORS = `The lab does not support decorators, such as those of NestJS. The equivalent in plain BullMQ is:\n\n${WITHOUT_DECORATORS}`;

export const PRO =
  'The lab does not have BullMQ Pro. To run this on plain BullMQ, which has no groups or batches, remove “Pro” from each class name and import the classes from bullmq.';

/** Undefined if the lab has no equivalent to suggest. */
export function explainUnsupported(packageName: string): string | undefined {
  if (packageName === 'bull') return BULL;
  if (packageName === '@taskforcesh/bullmq-pro') return PRO;
  if (packageName === 'redis' || packageName.startsWith('@redis/')) return NODE_REDIS;
  return packageName.startsWith('@nestjs/') ? NEST : undefined;
}

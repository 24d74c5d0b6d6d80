// Comparing only a schedule's options misses a deleted job, so a restart does not revive it.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-upsert-on-change-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);
await queue.obliterate({ force: true });

// #region shown
const hourly = { every: 3_600_000, startDate: Date.now() + 3_600_000 };
const template = { data: { account: 7 } };
const job = await queue.upsertJobScheduler('report', hourly, template);
await redis.zrem(queue.toKey('delayed'), job.id); // The mistake.

// A server restarts, and sees no reason to upsert.
const stored = await queue.getJobScheduler('report');
console.log('schedule unchanged:', stored.every === hourly.every);
console.log('state of its job:', await queue.getJobState(job.id));
console.log('pending jobs:', await queue.count());

await queue.upsertJobScheduler('report', hourly, template);
console.log('pending jobs after an upsert:', await queue.count());
// #endregion

await redis.del(queue.toKey(job.id));
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

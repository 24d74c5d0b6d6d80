// One queue with a delayed job, priorities, retries and a schedule.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-workshop-queue-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const DAY = 24 * 60 * 60 * 1000;
const retries = { attempts: 3, backoff: 1000 };
const jobs = [
  await queue.add('remind-ann', {}, { delay: DAY }),
  await queue.add('news-ann', {}, { priority: 10 }),
  await queue.add('reset-bob', {}, { priority: 1, ...retries }),
];
for (const job of jobs) {
  console.log(`${job.name}: ${await job.getState()}`);
}

const mondays = { pattern: '0 9 * * 1', tz: 'UTC' };
await queue.upsertJobScheduler('digest', mondays);
await queue.upsertJobScheduler('digest', mondays);
console.log(`schedulers: ${await queue.getJobSchedulersCount()}`);
// #endregion

await queue.removeJobScheduler('digest');
await queue.obliterate({ force: true });
await queue.close();

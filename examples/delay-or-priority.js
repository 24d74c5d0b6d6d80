// The delay and priority options sort the same jobs in different ways.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-delay-or-priority-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const names = (jobs) => jobs.map((job) => job.name).join(', ');

// #region shown
const emails = [
  { name: 'newsletter', delay: 60_000, priority: 4 },
  { name: 'welcome', delay: 240_000, priority: 2 },
  { name: 'reset', delay: 480_000, priority: 1 },
];
for (const { name, delay, priority } of emails) {
  await queue.add(name, {}, { delay });
  await queue.add(name, {}, { priority });
}

console.log('by due time:', names(await queue.getDelayed()));
console.log('by priority:', names(await queue.getPrioritized()));
// #endregion

await queue.obliterate();
await queue.close();

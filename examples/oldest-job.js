// Reports how long the oldest job has waited, in a queue without priorities, delays or retries.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-oldest-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// A backdated job stands in for a queue whose worker stopped a while ago.
await queue.add('welcome', {}, { timestamp: Date.now() - 7 * 60_000 });
await queue.add('receipt', {});

// #region recipe
// Only for jobs with no priority, delay, schedule or retries.
async function minutesWaiting(queue) {
  const [oldest] = await queue.getWaiting(0, 0);
  return oldest ? (Date.now() - oldest.timestamp) / 60_000 : 0;
}
// #endregion

// #region shown
console.log('jobs waiting:', await queue.getWaitingCount());
const minutes = await minutesWaiting(queue);
if (minutes > 5) console.log(`alert: waited ${Math.floor(minutes)} min`);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

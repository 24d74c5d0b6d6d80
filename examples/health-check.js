// A health check that reports jobs that have waited too long, overdue delayed jobs and a paused queue.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { createHealthCheck } from './starter/src/queue-health.js';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-health-check-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);
await queue.obliterate({ force: true });

// Backdated jobs stand in for a queue whose workers stopped a while ago.
const ago = (minutes) => Date.now() - minutes * 60_000;
await queue.add('welcome', {}, { timestamp: ago(7) });
await queue.add('reset', {}, { priority: 1 });
await queue.add('digest', {}, { priority: 10, timestamp: ago(45) });
await queue.add('reminder', {}, { delay: 60_000, timestamp: ago(13) });
await queue.pause();

// #region shown
// Create the check once, because it remembers what it has seen.
const checkHealth = createHealthCheck(queue, redis, 5);
for (const problem of await checkHealth()) console.log(problem);
// #endregion

await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// A script reads its keys by position, so pass them in the documented order.
import { Queue } from 'bullmq';
import { promote } from 'bullmq/dist/cjs/scripts/promote-9.js';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-key-order-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  await queue.add('urgent', {}, { priority: 1 });
  const job = await queue.add('yours', {}, { jobId: 'yours', delay: 60_000 });

  const order = withFix
    ? 'delayed wait paused meta prioritized active pc events marker'
    : 'delayed wait pc prioritized paused marker events meta yours';
  const keys = order.split(' ').map((name) => queue.toKey(name));
  await redis
    .eval(promote.content, 9, ...keys, queue.toKey(''), job.id)
    .catch((error) => console.log(error.message.split(' script:')[0]));
  console.log('state:', await job.getState());
  // #endregion
  await job.remove();
}

await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

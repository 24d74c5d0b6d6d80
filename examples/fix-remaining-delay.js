// changeDelay() counts from now, so pass it the time remaining.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-remaining-delay-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
const at = (time) => Date.parse(`2030-01-01T${time}Z`);
function setClock(time) {
  Date.now = () => at(time);
}
const format = (ms) => new Date(ms).toISOString().slice(11, 19);

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  setClock('21:00');
  const job = await queue.add('yours', {}, { delay: 60 * 60_000 });

  setClock('21:50');
  await job.changeDelay(withFix ? at('21:55') - Date.now() : 55 * 60_000);

  const score = await redis.zscore(queue.toKey('delayed'), job.id);
  console.log('due at', format(Math.floor(score / 4096)));
  // #endregion
}

await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

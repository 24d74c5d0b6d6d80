// Recreate a scheduler whose next run was removed with ZREM.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-revive-scheduler-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

/** Runs every job that is ready, and returns their names in order. */
async function runAll() {
  const names = [];
  for (let job = await takeJob(); job; job = await takeJob()) {
    await job.moveToCompleted(null, 'token', false);
    names.push(job.name);
  }
  return names;
}

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
const at = (time) => Date.parse(`2030-01-01T${time}Z`);
function setClock(time) {
  Date.now = () => at(time);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const hourly = { pattern: '0 * * * *', tz: 'UTC' };
  const template = { name: 'sync', data: { account: 7 } };
  setClock('21:00');
  const job = await queue.upsertJobScheduler('sync', hourly, template);
  await redis.zrem(queue.toKey('delayed'), job.id); // The mistake.

  if (withFix) {
    const { next } = await queue.getJobScheduler('sync');
    await queue.removeJobScheduler('sync');
    await queue.remove(`repeat:sync:${next}`); // The leftover hash.
  }
  await queue
    .upsertJobScheduler('sync', hourly, template)
    .catch((error) => console.log(error.message));

  setClock('22:00');
  console.log('ran', await runAll());
  // #endregion
  await redis.del(queue.toKey(job.id));
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

// Upserts a schedule only when it has changed, so that a restart keeps the pending job.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-upsert-on-change-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
async function ensureSchedule(id, { pattern, tz }) {
  const stored = await queue.getJobScheduler(id);
  if (stored?.pattern === pattern && stored?.tz === tz) {
    return 'unchanged, so the pending job is kept';
  }
  await queue.upsertJobScheduler(id, { pattern, tz });
  return 'upserted';
}

// Three servers boot, and the third has a new schedule.
for (const pattern of ['0 * * * *', '0 * * * *', '30 * * * *']) {
  const schedule = { pattern, tz: 'UTC' };
  console.log(pattern, await ensureSchedule('digest', schedule));
}
console.log(`pending jobs: ${await queue.count()}`);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

// Removing a scheduler before changing its interval clears the old offset.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-old-offset-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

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
  const HOUR = 3_600_000;
  const template = { name: 'sync', data: { account: 7 } };
  setClock('21:00');
  await queue.upsertJobScheduler('sync', { every: 24 * HOUR }, template);
  await runAll();

  setClock('22:00');
  if (withFix) {
    const { next } = await queue.getJobScheduler('sync');
    await queue.removeJobScheduler('sync');
    await queue.remove(`repeat:sync:${next}`); // It may be waiting.
  }
  await queue.upsertJobScheduler('sync', { every: HOUR }, template);

  setClock('23:30'); // The workers come back after an outage.
  await runAll();
  const { next } = await queue.getJobScheduler('sync');
  console.log(`next run in ${(next - Date.now()) / HOUR} hours`);
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// A startDate stops a new interval from triggering an immediate run.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-change-interval-demo', { connection });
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
const format = (ms) => new Date(ms).toISOString().slice(11, 19);

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const template = { name: 'sync', data: { account: 7 } };
  setClock('21:00:00');
  await queue.upsertJobScheduler('sync', { every: 60_000 }, template);
  await runAll();

  setClock('21:00:01');
  if (withFix) {
    const { next } = await queue.getJobScheduler('sync');
    await queue.removeJobScheduler('sync');
    await queue.remove(`repeat:sync:${next}`); // It may be waiting.
    const schedule = { every: 90_000, startDate: next };
    await queue.upsertJobScheduler('sync', schedule, template);
  } else {
    await queue.upsertJobScheduler('sync', { every: 90_000 }, template);
  }
  const scheduler = await queue.getJobScheduler('sync');
  console.log('next run at', format(scheduler.next));
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

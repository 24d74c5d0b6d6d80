// Remove the duplicate runs that upserts left in a paused queue.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-paused-duplicates-demo', { connection });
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
  await queue.pause();
  // Five restarts, spread over three one-minute slots.
  for (const time of ['21:00', '21:00:10', '21:01', '21:01:10', '21:02']) {
    setClock(time);
    await queue.upsertJobScheduler('sync', { every: 60_000 });
  }

  if (withFix) {
    const dueTime = (job) => Number(job.id.split(':').at(-1));
    const runs = (await queue.getWaiting())
      .filter((job) => job.repeatJobKey === 'sync' && !job.attemptsStarted)
      .toSorted((a, b) => dueTime(a) - dueTime(b));
    for (const job of runs.slice(0, -1)) await job.remove();
  }
  await queue.resume();
  console.log('ran', await runAll());
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// Skipping needless upserts keeps a due run and preserves a limit.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-upsert-if-changed-demo', { connection });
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

// #region recipe
/**
 * Upserts a schedule that has changed or has lost its next run.
 * Pass the whole template, because an upsert erases whatever you leave out.
 */
async function upsertIfChanged(queue, id, schedule, template) {
  // Treat null as absent, because BullMQ reads `limit: null` as 0.
  const wanted = Object.fromEntries(
    Object.entries(schedule).filter(([, value]) => value !== null),
  );
  const stored = await queue.getJobScheduler(id);
  // Also compare any other options that you use, and your template.
  const isSame = ['pattern', 'every', 'tz', 'limit'].every(
    (option) => stored?.[option] === wanted[option],
  );
  const jobId = `repeat:${id}:${stored?.next}`;
  if (isSame) {
    if (stored.limit || stored.endDate) return; // It may have finished.
    const state = await queue.getJobState(jobId);
    if (!['unknown', 'completed', 'failed'].includes(state)) return;
    if (stored.pattern && state === 'unknown') {
      // The lost run's leftover hash would block its replacement.
      await queue.removeJobScheduler(id);
      await queue.remove(jobId);
    }
  } else if (stored && stored.every !== wanted.every) {
    // An upsert alone would keep the old interval's offset.
    // If the upsert throws, the schedule stays removed until you
    // deploy valid options.
    await queue.removeJobScheduler(id);
    // Removal leaves the pending run behind if it is already waiting.
    const run = await queue.getJob(jobId);
    if (!run?.attemptsStarted) await queue.remove(jobId);
  }
  await queue.upsertJobScheduler(id, wanted, template);
}
// #endregion

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const template = { data: { account: 7 } };
  const boot = (id, schedule) =>
    withFix
      ? upsertIfChanged(queue, id, schedule, template)
      : queue.upsertJobScheduler(id, schedule, template);

  // A server restarts while the 22:00 report is waiting for a worker.
  for (const time of ['21:00', '22:25']) {
    setClock(time);
    await boot('report', { pattern: '0 * * * *', tz: 'UTC' });
  }
  console.log('22:00 reports:', (await runAll()).length);

  // A server restarts every minute.
  let runs = 0;
  for (const time of ['22:30', '22:31', '22:32', '22:33', '22:34']) {
    setClock(time);
    await boot('sync', { every: 60_000, limit: 3 });
    runs += (await runAll()).length;
  }
  console.log('runs with a limit of 3:', runs);
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// Upserting only when the cron pattern has changed keeps an overdue run.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-compare-the-pattern-demo', { connection });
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

await queue.obliterate({ force: true });

// #region shown
const id = 'digest';
const pattern = '0 * * * *';
const hourly = { pattern, tz: 'UTC' };
const template = {
  name: 'digest',
  data: { list: 'customers' },
  opts: { attempts: 5 },
};

async function boot() {
  const stored = await queue.getJobScheduler(id);
  if (stored?.pattern !== pattern) {
    await queue.upsertJobScheduler(id, hourly, template);
  }
}

setClock('20:45');
await boot();

// The 21:00 run is now overdue.
setClock('21:03');
await boot();
console.log('ran:', await runAll());
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

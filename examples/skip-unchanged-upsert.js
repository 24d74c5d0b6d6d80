// Skipping the upsert of an unchanged cron schedule keeps an overdue run.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-skip-unchanged-upsert-demo', { connection });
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
/** Keeps the jobs' stored name, data and opts unless `template` sets them. */
async function declareCron(queue, id, pattern, tz, template = {}) {
  const stored = await queue.getJobScheduler(id);
  const current = { name: stored?.name, ...stored?.template };
  const wanted = {
    name: template.name ?? current.name,
    data: template.data === undefined ? current.data : template.data,
    opts: template.opts ?? current.opts,
  };
  const opts = { ...queue.defaultJobOptions, ...template.opts };
  // Redis reorders the options, drops nulls and keeps only 14 digits.
  const round = (x) => x?.toPrecision?.(14) ?? x ?? null;
  const isSame = (a, b) => {
    if (typeof a !== 'object') return round(a) === round(b);
    const keys = Object.keys({ ...a, ...b });
    return keys.every((key) => isSame(a?.[key], b?.[key]));
  };
  const isUnchanged =
    stored?.pattern === pattern &&
    stored.tz === (tz ?? undefined) &&
    current.name === wanted.name &&
    JSON.stringify(current.data ?? {}) === JSON.stringify(wanted.data ?? {}) &&
    (!template.opts || isSame(current.opts ?? {}, opts));
  if (!isUnchanged) await queue.upsertJobScheduler(id, { pattern, tz }, wanted);
}
// #endregion

await queue.obliterate({ force: true });

// #region shown
setClock('20:45');
await declareCron(queue, 'digest', '0 * * * *', 'UTC');

// A server boots while the 21:00 run is overdue.
setClock('21:03');
await declareCron(queue, 'digest', '0 * * * *', 'UTC');
console.log('ran at 21:03:', await runAll());
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// A priority based on the time a job is ready limits how long a job can be overtaken.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-ageing-priority-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
function setClock(time) {
  Date.now = () => Date.parse(`2026-01-01T${time}Z`);
}

// #region shown
// Use a past date. Every producer must use the same one.
const EPOCH = Date.parse('2026-01-01T00:00Z');
const PENALTY_MINUTES = { high: 0, low: 30 };

function agedPriority(tier, delay = 0) {
  const readyAt = Date.now() + delay;
  const minutes = Math.floor((readyAt - EPOCH) / 60_000);
  const priority = 1 + minutes + PENALTY_MINUTES[tier]; // 0 means no priority.
  if (priority >= 1 && priority <= 2_097_151) return priority;
  throw new RangeError(`Priority ${priority} is out of range. Check EPOCH.`);
}

function add(name, tier, delay = 0) {
  const priority = agedPriority(tier, delay);
  return queue.add(name, { tier }, { delay, priority });
}

setClock('08:00');
await add('reminder', 'low', 75 * 60_000); // Due at 09:15.
setClock('09:00');
await add('export', 'low');
setClock('09:29');
await add('reset', 'high');
setClock('09:31');
await add('alert', 'high');
// #endregion

const worker = new Worker(queue.name, null, { connection });
for (let i = 0; i < 4; i++) {
  const job = await worker.getNextJob('token');
  console.log(`ran ${job.name} (${job.data.tier}), priority ${job.priority}`);
  await job.moveToCompleted('done', 'token', false);
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

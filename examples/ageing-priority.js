// A priority based on the arrival time limits how long a job can be overtaken.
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

// #region shown
// Use your launch date. Every producer must use the same one.
const EPOCH = Date.parse('2026-01-01T00:00Z');
const PENALTY_MINUTES = { high: 0, low: 30 };

function agedPriority(tier, now = Date.now()) {
  const minutes = Math.floor((now - EPOCH) / 60_000);
  return 1 + minutes + PENALTY_MINUTES[tier]; // 0 means no priority.
}

async function addAt(time, tier) {
  const now = Date.parse(`2026-01-01T${time}Z`);
  await queue.add(tier, { time }, { priority: agedPriority(tier, now) });
}

await addAt('09:00', 'low');
await addAt('09:29', 'high');
await addAt('09:31', 'high');
// #endregion

const worker = new Worker(queue.name, null, { connection });
for (let i = 0; i < 3; i++) {
  const job = await worker.getNextJob('token');
  console.log(
    `ran ${job.name}, added at ${job.data.time} with priority ${job.priority}`,
  );
  await job.moveToCompleted('done', 'token', false);
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

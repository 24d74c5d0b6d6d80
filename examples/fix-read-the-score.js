// A delayed job's due time is in its score, not in its hash.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-read-the-score-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
const redis = new Redis(connection);

// This worker only takes a job when asked, so every run is the same.
const worker = new Worker(queue.name, null, { connection });
const takeJob = () => worker.getNextJob('token', { block: false });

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
  setClock('21:00:00');
  const { id } = await queue.add('yours', {}, { attempts: 2, backoff: 5000 });
  const attempt = await takeJob();
  setClock('21:00:20');
  await attempt.moveToFailed(new Error('timeout'), 'token');

  const job = await queue.getJob(id);
  const score = await redis.zscore(queue.toKey('delayed'), id);
  const due = withFix ? Math.floor(score / 4096) : job.timestamp + job.delay;
  console.log(`failed at ${format(Date.now())}, retry at ${format(due)}`);
  // #endregion
}

await worker.close();
await queue.obliterate({ force: true });
await queue.close();
await redis.quit();

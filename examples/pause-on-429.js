// After a 429, the queue waits for Retry-After and runs the job again without using an attempt.
import { DelayedError, Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-pause-on-429-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const statuses = [429, 200];
async function callApi() {
  const status = statuses.shift();
  console.log(`the API replies ${status}`);
  const headers = new Map([['retry-after', '1']]);
  return { status, headers };
}

// #region shown
await queue.setGlobalRateLimit(3, 2000); // About 90 jobs a minute.

async function handler(job, token) {
  // callApi returns a response from fetch or axios. Other clients differ.
  const { status, headers } = await callApi(job.data);
  if (status < 300) return;
  // Each API has its own way to say this.
  const isOneRecipient = headers.get('limit-scope') === 'recipient';
  if (status !== 429 || isOneRecipient) throw new Error(`Status ${status}`);

  const after = headers.get('retry-after'); // Seconds, or a date.
  const isDate = after?.endsWith('GMT');
  const asked = isDate ? Date.parse(after) - Date.now() : Number(after) * 1000;
  const pause = asked > 0 ? Math.ceil(asked / 1000) * 1000 : 30_000;
  await queue.rateLimit(pause);
  if (job.attemptsStarted < 5) throw Worker.RateLimitError();
  const timeForOthers = job.attemptsStarted * Math.min(pause, 600_000);
  await job.moveToDelayed(Date.now() + pause + timeForOthers, token);
  throw new DelayedError();
}

const worker = new Worker(queue.name, handler, { connection });
// #endregion

const completed = new Promise((resolve) => worker.once('completed', resolve));
await queue.add('sync', {});
const job = await completed;
console.log(`completed, attempts used: ${job.attemptsMade}`);

await worker.close();
await queue.removeRateLimitKey();
await queue.obliterate({ force: true });
await queue.close();

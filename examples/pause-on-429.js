// After a 429, the queue waits for Retry-After and runs the job again without using an attempt.
import { Queue, Worker } from 'bullmq';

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
  return { status, headers: new Map([['retry-after', '1']]) };
}

// #region shown
await queue.setGlobalRateLimit(100, 60_000); // 100 jobs a minute

async function handler() {
  const response = await callApi();
  if (response.status === 429) {
    const seconds = Number(response.headers.get('retry-after')) || 30;
    await queue.rateLimit(seconds * 1000);
    throw Worker.RateLimitError();
  }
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

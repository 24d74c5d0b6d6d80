// Jitter gives different delays to jobs that failed together.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-backoff-jitter-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

const worker = new Worker(queue.name, null, { connection });

/** Fails each waiting job once and returns the backoff delays, in ms. */
async function failEveryJob() {
  const jobs = [];
  while ((await queue.getWaitingCount()) > 0) {
    jobs.push(await worker.getNextJob('token', { block: false }));
  }
  for (const job of jobs) {
    await job.moveToFailed(new Error('service is down'), 'token');
  }
  // Delete the retries, so that none comes due during the next round.
  await queue.drain(true);
  return jobs.map((job) => job.delay);
}

// #region shown
for (const jitter of [0, 0.5]) {
  const backoff = { type: 'exponential', delay: 2000, jitter };
  for (let n = 1; n <= 20; n += 1) {
    await queue.add(`job-${n}`, {}, { attempts: 3, backoff });
  }

  const delays = await failEveryJob();
  console.log(`jitter ${jitter}:`, {
    identical: new Set(delays).size === 1,
    from1To2s: delays.every((ms) => ms >= 1000 && ms <= 2000),
  });
}
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

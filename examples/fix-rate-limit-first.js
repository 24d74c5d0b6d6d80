// With no rate limit, a job that gets a 429 is retried immediately.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-rate-limit-first-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const limiter = withFix ? { max: 1000, duration: 60_000 } : undefined;
  const worker = new Worker(queue.name, null, { connection, limiter });
  await queue.add('yours', {});

  let requests = 0;
  for (let turn = 0; turn < 10; turn++) {
    const job = await worker.getNextJob('token', { block: false });
    if (!job) continue;
    requests++; // The API replies "429 Too Many Requests".
    if (withFix) await queue.rateLimit(60_000);
    await job.moveToWait('token'); // What a RateLimitError does.
  }
  console.log('requests sent:', requests);
  // #endregion
  await worker.close();
  await queue.removeRateLimitKey();
}

await queue.obliterate({ force: true });
await queue.close();

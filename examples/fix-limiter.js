// A limiter leaves jobs in the queue, so they keep their order.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-limiter-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  for (const jobId of ['first', 'yours', 'second']) {
    await queue.add(jobId, {}, { jobId, priority: 1 });
  }

  // The API accepts one request a minute.
  const limiter = withFix ? { max: 1, duration: 60_000 } : undefined;
  const worker = new Worker(queue.name, null, { connection, limiter });
  const take = () => worker.getNextJob('token', { block: false });
  const [, ...rejected] = [await take(), await take(), await take()];

  // A worker does this when its handler throws a RateLimitError.
  for (const job of rejected) await job?.moveToWait('token');
  const waiting = await queue.getRanges(['prioritized'], 0, -1, true);
  console.log('waiting', waiting);
  // #endregion
  await worker.close();
  await queue.removeRateLimitKey();
}

await queue.obliterate({ force: true });
await queue.close();

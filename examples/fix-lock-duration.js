// A lock must last longer than the handler blocks the event loop.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-lock-duration-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

function blockEventLoop(ms) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  const lockDuration = withFix ? 60_000 : 20;
  const worker = new Worker(queue.name, null, { connection, lockDuration });
  await queue.add('yours', {});

  const job = await worker.getNextJob('token');
  blockEventLoop(100);
  await job.moveToCompleted(null, 'token', false).then(
    () => console.log('completed'),
    (error) => console.log(error.message),
  );
  // #endregion
  await worker.close();
}

await queue.obliterate({ force: true });
await queue.close();

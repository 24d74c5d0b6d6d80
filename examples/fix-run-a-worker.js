// A delayed job only moves when a worker asks for work.
import { Queue, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-fix-run-a-worker-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}

// BullMQ gets the time from Date.now(), so a fake clock saves us the wait.
const at = (time) => Date.parse(`2030-01-01T${time}Z`);
function setClock(time) {
  Date.now = () => at(time);
}

for (const withFix of [false, true]) {
  console.log(withFix ? '\nWith the fix:' : 'Without the fix:');
  await queue.obliterate({ force: true });

  // #region shown
  setClock('21:00:00');
  const job = await queue.add('yours', {}, { delay: 50 });
  setClock('21:00:01');

  if (withFix) {
    const worker = new Worker(queue.name, async () => {}, { connection });
    await new Promise((resolve) => worker.once('completed', resolve));
    await worker.close();
  }
  console.log('yours is', await job.getState());
  // #endregion
}

await queue.obliterate({ force: true });
await queue.close();

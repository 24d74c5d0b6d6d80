// A handler postpones its own job until a video is ready, up to a limit.
import { DelayedError, Queue, UnrecoverableError, Worker } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-postpone-a-job-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// The trailer is ready at the third check, and the film never is.
const checksLeft = { trailer: 3, film: Infinity };

async function isEncoded(video) {
  checksLeft[video] -= 1;
  return checksLeft[video] <= 0;
}

/** Adds a job, waits for it to finish and prints how it ended. */
async function runToEnd(name) {
  const finished = new Promise((resolve) => {
    worker.once('completed', resolve).once('failed', resolve);
  });
  await queue.add(name, {});
  const job = await finished;
  const state = await job.getState();
  const outcome = job.failedReason ?? job.returnvalue;
  console.log(`${name}: ${state} (${outcome})`);
}

// #region shown
async function publish(job, token) {
  if (await isEncoded(job.name)) return 'published';
  if (job.attemptsStarted >= 4) {
    throw new UnrecoverableError('gave up waiting');
  }

  console.log(`${job.name}: postponed, attemptsMade ${job.attemptsMade}`);
  await job.moveToDelayed(Date.now() + 100, token);
  throw new DelayedError();
}

const worker = new Worker(queue.name, publish, { connection });
await runToEnd('trailer');
await runToEnd('film');
// #endregion

await worker.close();
await queue.obliterate({ force: true });
await queue.close();

// Records every digest. Slow exports keep it busy for most of the time.
import { Queue, Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const queue = new Queue('reports', { connection });
const start = Date.now();
const deadline = sleep(450_500);
const digests = [];

// The id of a scheduler's job ends with the time that it was scheduled for.
function getDueTime({ id, repeatJobKey, timestamp, opts }) {
  if (repeatJobKey) return Number(id.split(':').at(-1));
  return timestamp + (opts.delay ?? 0);
}

async function runJob(job) {
  const time = new Date().toISOString().slice(11, 19);
  console.log(`running ${job.name} at ${time}`);
  if (job.name === 'export') await sleep(job.data.ms);
  if (job.name === 'digest') digests.push(getDueTime(job));
}
const worker = new Worker('reports', runJob, { connection });

await sleep(20_000 + Math.floor(Math.random() * 30_000));
while (Date.now() - start < 360_000) {
  const ms = 40_000 + Math.floor(Math.random() * 15_000);
  await queue.add('export', { ms });
  await sleep(ms + 2000);
}

await deadline;
const pending = (await queue.getDelayed())
  .filter((job) => job.name === 'digest')
  .map((job) => ({
    dueIn: getDueTime(job) - Date.now(),
    addedAfter: job.timestamp - start,
    hasEnd: Boolean(job.opts.repeat?.limit || job.opts.repeat?.endDate),
  }));
console.log('report', JSON.stringify({ start, digests, pending }));
await worker.close();

// Records every digest. A slow export keeps it busy at 21:03.
import { Queue, Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const queue = new Queue('reports', { connection });
const start = Date.now();
const digests = [];

async function runJob(job) {
  const time = new Date().toISOString().slice(11, 19);
  console.log(`running ${job.name} at ${time}`);
  if (job.name === 'export') await sleep(40_000);
  if (job.name === 'digest') digests.push(Date.now() - start);
}
const worker = new Worker('reports', runJob, { connection });

await sleep(170_000);
await queue.add('export', {});
await sleep(189_000);
console.log('report', JSON.stringify(digests));
await worker.close();

// A deploy sends SIGTERM, kills this process 10 s later, then restarts it.
import { WaitingError, Worker } from 'bullmq';
import Redis from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = { host: 'localhost' };
const redis = new Redis(connection);

async function sendNewsletter(job, token) {
  const { first, last } = job.data;
  for (let subscriber = first; subscriber <= last; subscriber++) {
    await redis.rpush('outbox', subscriber);
    await sleep(1000); // The provider accepts one email a second.
  }
}
const worker = new Worker('mail', sendNewsletter, { connection });

process.on('SIGTERM', async () => {
  process.exit(0);
});

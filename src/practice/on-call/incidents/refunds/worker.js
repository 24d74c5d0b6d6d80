// Each job gets three attempts, a minute apart.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { randomUUID } from 'node:crypto';

const connection = { host: 'localhost' };

// A job's data looks like { refundId: 'R-2', order: 7731, dollars: 18 }.
async function refund(job) {
  const { order, dollars } = job.data;
  await callBank({ order, dollars });
}
const worker = new Worker('refunds', refund, { connection });

// The bank's client library. The bank pays at most once per idempotencyKey.
const redis = new Redis(connection);
async function callBank({ order, dollars, idempotencyKey }) {
  const replyTo = randomUUID();
  const request = { order, dollars, idempotencyKey, replyTo };
  await redis.rpush('bank', JSON.stringify(request));
  const reply = await redis.blpop(replyTo, 5);
  if (!reply) throw new Error('The bank did not reply within 5 s');
}

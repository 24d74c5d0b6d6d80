import { createRedis } from '@time-delay-priority/testing';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const { connection, intercept, advance } = createRedis();
intercept(process.env.REDIS_URL);
intercept({ host: 'localhost', port: 6379 });
export const advanced: Promise<void> = advance(1000);
export const clients = [
  new Queue('mail', { connection }),
  new Worker('mail', async () => {}, { connection }),
  new Redis({ ...connection, db: 1 }),
];

const { Queue, Worker } = require('bullmq');
const { Redis } = require('ioredis');

const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });
const queue = new Queue('mail', { connection });
const worker = new Worker('mail', async () => {}, { connection });

module.exports = { connection, queue, worker };

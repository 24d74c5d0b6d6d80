/** An application that knows nothing about tests. It reads REDIS_URL, and connects while it is imported. */
const { Queue, Worker } = require('bullmq');
const { Redis } = require('ioredis');

const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });
const queue = new Queue('digest', { connection });
const sent = [];
const worker = new Worker('digest', async () => void sent.push(new Date().toJSON()), { connection });
const daily = { pattern: '0 9 * * *', tz: 'UTC' };

module.exports = {
  sent,
  remind: (delay) => queue.add('reminder', {}, { delay }),
  schedule: () => queue.upsertJobScheduler?.('digest', daily) ?? queue.add('digest', {}, { repeat: daily }),
  close: () => Promise.all([worker.close(), queue.close()]).then(() => connection.quit()),
};

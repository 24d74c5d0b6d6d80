// Every deploy stops this file and starts it again.
import { Queue } from 'bullmq';

const connection = { host: 'localhost' };
const queue = new Queue('reports', { connection });

const id = `digest-${Date.now()}`;
const schedule = { pattern: '* * * * *' };
await queue.upsertJobScheduler(id, schedule, { name: 'digest' });

console.log('server started');

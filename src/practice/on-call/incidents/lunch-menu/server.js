// Runs on a server whose time zone is UTC.
import { Queue } from 'bullmq';

const connection = { host: 'localhost' };
const queue = new Queue('menus', { connection });

const DAY = 24 * 60 * 60 * 1000;
const startDate = new Date().setHours(11, 0, 0, 0);

const schedule = { every: DAY, startDate };
await queue.upsertJobScheduler('lunch', schedule, { name: 'send-menu' });

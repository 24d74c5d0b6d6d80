// A cron pattern waits for a time of day, while an interval starts immediately.
import { Queue } from 'bullmq';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};
const queue = new Queue('course-cron-time-zone-demo', { connection });
// This demo wipes its queue, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(queue.name)) {
  throw new Error(`Refusing to wipe ${queue.name}. Name it course-*-demo.`);
}
await queue.obliterate({ force: true });

// #region shown
const atNine = {
  pattern: '0 9 * * *',
  tz: 'Europe/Berlin',
};
await queue.upsertJobScheduler('digest', atNine);
const digest = await queue.getJobScheduler('digest');
const next = new Date(digest.next);
const berlin = { timeZone: atNine.tz };
const time = next.toLocaleTimeString('en-GB', berlin);
console.log(`digest next runs at ${time} in Berlin`);

const daily = { every: 24 * 3_600_000 };
const report = await queue.upsertJobScheduler('report', daily);
const state = await report.getState();
console.log('report is already', state);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

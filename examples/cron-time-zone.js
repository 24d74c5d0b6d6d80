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
const timeZone = 'Europe/Berlin';
await queue.upsertJobScheduler('digest', {
  pattern: '0 9 * * *',
  tz: timeZone,
});
const { next } = await queue.getJobScheduler('digest');
const time = new Date(next).toLocaleTimeString('en-GB', {
  timeZone,
});
console.log(`digest next runs at ${time} in Berlin`);

const report = await queue.upsertJobScheduler('report', {
  every: 24 * 3_600_000,
});
console.log(`report is already ${await report.getState()}`);
// #endregion

await queue.obliterate({ force: true });
await queue.close();

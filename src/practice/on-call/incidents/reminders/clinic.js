// Schedules and cancels campaigns, and records every text that is sent.
import { defaultRepeatStrategy, Queue } from 'bullmq';
import * as supervisor from '../../../exercises/supervisor.js';

const { connection, QuietWorker, redis, restart, scale, send } = supervisor;
const HOUR = 3_600_000;
const queue = new Queue('texts', { connection });
const reminders = [];
const campaigns = [];
const until = (hour) => supervisor.until((hour - 7.5 + Math.random() / 4) * 60);
const crowd = Array.from({ length: 12 * scale }, (_, n) => `patient-${n + 1}`);

function schedule(campaign, hour, patients) {
  const sendAt = new Date().setHours(0, hour * 60, 0, 0);
  campaigns.push({ campaign, sendAt, patients, isCancelled: false, sent: [] });
  console.log(`campaign ${campaign} scheduled`);
  return { action: 'schedule', campaign, sendAt, patients };
}

function cancel(campaign) {
  const found = campaigns.find((each) => each.campaign === campaign);
  found.isCancelled = true;
  console.log(`campaign ${campaign} cancelled`);
  return { action: 'cancel', campaign, sendAt: found.sendAt };
}

async function sendText({ name, data }) {
  if (name === 'reminders') {
    reminders.push(Date.now());
    console.log(`sent ${3 + Math.floor(Math.random() * 9)} reminders`);
    return;
  }
  const found = campaigns.find(({ campaign }) => campaign === data.campaign);
  found?.sent.push({ patient: data.patient, at: Date.now() });
  console.log(`sent ${data.campaign} to ${data.patient}`);
}

const worker = new QuietWorker('texts', sendText);

// A job's hash is left over if its id is in none of the queue's lists or sets.
async function findLeftovers() {
  const leftovers = [];
  for (const key of await redis.keys('bull:texts:*')) {
    if ((await redis.type(key)) !== 'hash') continue;
    if (!(await redis.hexists(key, 'timestamp'))) continue;
    const state = await queue.getJobState(key.slice('bull:texts:'.length));
    if (state === 'unknown') leftovers.push(key);
  }
  return leftovers;
}

// Returns a scheduler's first two runs in the hour that starts at `hour`.
function findRuns({ next, every, pattern, tz }, hour) {
  function after(time) {
    if (time < next) return next;
    if (every) return time + every - ((time - next) % every);
    return defaultRepeatStrategy(time, { pattern, tz });
  }
  const first = after(hour - 1);
  return [first, first && after(first)].filter((at) => at < hour + HOUR);
}

// Samples every hour of the day, day of the week, day of the month and month.
async function readSchedule() {
  const all = await queue.getJobSchedulers();
  const schedulers = all.filter(({ name }) => name === 'reminders');
  const endless = schedulers.filter(({ limit, endDate }) => !limit && !endDate);
  const running = endless.filter(({ next }) => next > Date.now());
  const planned = [];
  for (let n = 0; n < 366 * 24;) {
    const hour = (Math.ceil(Date.now() / HOUR) + n) * HOUR;
    const runs = running.flatMap((scheduler) => findRuns(scheduler, hour));
    planned.push({ hour, runs });
    if (n < 24) n += 1;
    else n += n < 31 * 24 ? 24 : 28 * 24;
  }
  return { planned, hasEnd: endless.length < schedulers.length };
}

await until(8.1);
await send(schedule('check-up', 9.5, ['ann', 'bob', 'cho']));
await until(8.5);
await send(schedule('whitening', 11, ['ann', 'bob']));
await until(9.6);
await send(schedule('braces', 16, ['bob', 'cho']));
await until(10.1);
await send(cancel('whitening'));
await until(10.5);
console.log('worker restarted for a deploy');
await worker.close();
new QuietWorker('texts', sendText);
const old = await findLeftovers();

// The call comes at 14:30.
await until(14.6);
await send(
  schedule('braces-kids', 16, crowd),
  schedule('hygienist', 17, crowd),
  schedule('veneers', 17, crowd),
  schedule('sealants', 16, crowd),
  cancel('sealants'),
);
await until(15.1);
await restart();
await send(cancel('braces'), cancel('hygienist'));
await until(15.6);
await restart(30 * 60_000);
await until(17.2);

const leftovers = (await findLeftovers()).filter((key) => !old.includes(key));
supervisor.report({
  reminders,
  campaigns,
  leftovers,
  ...(await readSchedule()),
});

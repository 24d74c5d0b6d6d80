// Measures a queue's arrival rate, job duration and waits from its events.
import { Redis } from 'ioredis';

const redis = new Redis({
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
});
const name = 'course-measure-queue-demo';
// This demo wipes its queue's events, so it refuses to run on a real one.
if (!/^course-.+-demo$/.test(name)) {
  throw new Error(`Refusing to wipe ${name}. Name it course-*-demo.`);
}

// #region recipe
/** Only reads. Each attempt counts as a job. Waits are in seconds. */
async function measureQueue(redis, key, maxMinutes) {
  const entries = await redis.xrevrange(key, '+', '-', 'COUNT', 10_000);
  if (entries.length === 0) throw new Error(`No events in ${key}`);
  const [serverSeconds] = await redis.time();
  const now = Number(serverSeconds) + 1;

  // An entry's id starts with its time in ms. Its fields are a flat list.
  const events = entries.toReversed().map(([id, list]) => {
    const fields = { time: parseInt(id) / 1000 };
    for (let i = 0; i < list.length; i += 2) fields[list[i]] = list[i + 1];
    return fields;
  });
  const minutes = Math.min((now - events[0].time) / 60, maxMinutes);

  const isStateChange = /^(waiting|active|delayed|completed|failed)/;
  const states = new Map(); // Each job's state, and when it began.
  const waits = [];
  const durations = [];
  let arrivals = 0;
  for (const { time, event, jobId, prev, delay } of events) {
    if (!isStateChange.test(event)) continue;
    const before = states.get(jobId);
    // A delayed job waits from its due time, even if it is promoted late.
    let since = time;
    if (event === 'delayed') since = delay / 1000;
    else if (prev === 'delayed') since = Math.min(before?.since, time);
    states.set(jobId, { state: event, since });

    if (time < now - maxMinutes * 60) continue;
    if (event === 'waiting') arrivals++;
    if (event === 'active') waits.push(time - before?.since);
    if (before?.state === 'active') durations.push(time - before.since);
  }

  // A wait is NaN if it began before the oldest event.
  const known = waits.filter(Number.isFinite).toSorted((a, b) => a - b);
  return {
    minutes,
    jobsPerMinute: arrivals / minutes,
    averageSeconds: durations.reduce((a, b) => a + b, 0) / durations.length,
    waitAt95: known[Math.ceil(known.length * 0.95) - 1],
    unknownWaits: waits.length - known.length,
  };
}
// #endregion

// Backdated events stand in for traffic: each minute, three 2-second
// jobs arrive together, and one worker runs them in turn.
const key = `bull:${name}:events`;
await redis.del(key);
const start = Number((await redis.time())[0]) - 11.5 * 60;
let sequence = 0;
function record(second, event, jobId) {
  const id = `${(start + second) * 1000}-${sequence++}`;
  return redis.xadd(key, id, 'event', event, 'jobId', jobId);
}
for (let second = 0; second < 12 * 60; second += 60) {
  const ids = ['a', 'b', 'c'].map((letter) => letter + second);
  for (const id of ids) await record(second, 'waiting', id);
  for (const [turn, id] of ids.entries()) {
    await record(second + 2 * turn, 'active', id);
    await record(second + 2 * turn + 2, 'completed', id);
  }
}

// #region shown
const measured = await measureQueue(redis, `bull:${name}:events`, 10);
for (const entry of Object.entries(measured)) console.log(entry.join(': '));
// #endregion

await redis.del(key);
await redis.quit();

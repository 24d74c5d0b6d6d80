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
  const events = await redis.xrevrange(key, '+', '-', 'COUNT', 10_000);
  if (events.length === 0) throw new Error(`No events in ${key}`);
  const now = Number((await redis.time())[0]) + 1; // In seconds.
  const oldest = parseInt(events.at(-1)[0]) / 1000;
  const minutes = Math.min((now - oldest) / 60, maxMinutes);
  const [latest, waits, runs] = [new Map(), [], []];
  let arrivals = 0;
  for (const [id, [, event, , job, , detail]] of events.toReversed()) {
    if (!/^(waiting|active|delayed|completed|failed)/.test(event)) continue;
    const [time, last] = [parseInt(id) / 1000, latest.get(job)];
    // A delayed job waits from its due time, even if promoted late.
    let since = event === 'delayed' ? detail / 1000 : time;
    if (detail === 'delayed') since = Math.min(last?.since, time);
    latest.set(job, { event, since });
    if (time < now - maxMinutes * 60) continue;
    if (event === 'waiting') arrivals++;
    if (event === 'active') waits.push(time - last?.since);
    if (last?.event === 'active') runs.push(time - last.since);
  }
  const known = waits.filter(Number.isFinite).toSorted((a, b) => a - b);
  return {
    minutes,
    jobsPerMinute: arrivals / minutes,
    averageSeconds: runs.reduce((a, b) => a + b, 0) / runs.length,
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

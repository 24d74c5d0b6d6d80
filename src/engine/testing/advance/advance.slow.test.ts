import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { afterEach, expect, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const START = Date.UTC(2030, 0, 1);
const LENGTH = 30 * MINUTE;

// Round times make the application's timers tie with BullMQ's.
const time = fc.oneof(
  fc.nat(LENGTH),
  fc.nat(LENGTH / (30 * SECOND)).map((count) => count * 30 * SECOND),
);
const queueName = fc.constantFrom('mail', 'mail', 'video');
const workerSpec = fc.record({
  queue: queueName,
  at: fc.oneof(fc.constant(0), fc.nat(MINUTE), time),
  concurrency: fc.constantFrom(1, 3),
  drainDelay: fc.constantFrom(5, 7),
  stalledInterval: fc.constantFrom(30 * SECOND, 30 * SECOND, 17 * SECOND),
  limiter: fc.constantFrom(undefined, undefined, { max: 1, duration: 4 * MINUTE }),
});
const jobSpec = fc.record({
  queue: queueName,
  at: fc.oneof(fc.constant(0), time),
  delay: fc.oneof(fc.constant(0), time),
  priority: fc.nat(2),
  takes: fc.constantFrom(0, 0, 700, 50 * SECOND),
  failures: fc.nat(2),
  crashes: fc.constantFrom(false, false, false, false, 'later', 'immediately'),
});
const scenario = fc.record({
  workers: fc.array(workerSpec, { minLength: 1, maxLength: 3 }),
  jobs: fc.array(jobSpec, { maxLength: 4 }),
  every: fc.constantFrom(0, 0, 7 * MINUTE, 611_003),
  interval: fc.constantFrom('none', 'counts', 'reads', 'writes', 'adds', 'bursts'),
  event: fc.constantFrom('none', 'none', 'outage', 'pause', 'pause a worker', 'flush', 'set back'),
  eventAt: time,
  clientOptions: fc.constantFrom({}, {}, { commandTimeout: 45 * SECOND }, { enableAutoPipelining: true }),
  listens: fc.boolean(),
  split: time,
});

// A concurrent worker alternates between two ways of waiting, and these jobs arrive one poll apart.
const examples = [330_000, 337_000].map((arrival) => [
  {
    workers: [{ queue: 'video', at: 3287, concurrency: 3, drainDelay: 7 }],
    jobs: [{ queue: 'video', at: arrival, priority: 2, crashes: 'immediately' }],
    split: MINUTE,
  },
]);

const READ = {
  string: (client, key) => client.get(key),
  hash: (client, key) => client.hgetall(key),
  list: (client, key) => client.lrange(key, 0, -1),
  set: (client, key) => client.smembers(key),
  zset: (client, key) => client.zrange(key, 0, -1, 'WITHSCORES'),
  stream: (client, key) => client.xrange(key, '-', '+'),
};

async function readKeys(client) {
  const keys = {};
  for (const key of (await client.keys('*')).filter((name) => !name.endsWith(':stalled-check'))) {
    const value = key.endsWith(':lock') ? 'token' : await READ[await client.type(key)](client, key);
    keys[key] = [value, await client.pttl(key)];
  }
  return keys;
}

const at = (ms, action) => setTimeout(() => void Promise.resolve(action()).catch(() => {}), ms);
const ignoreErrors = (emitter) => emitter.on('error', () => {});

async function run({ Queue, QueueEvents, Worker }, spec, chooseAdvance) {
  vi.useFakeTimers({ now: START });
  const redis = createRedis();
  const connection = { ...redis.connection, ...spec.clientOptions };
  const log = [];
  const note = (text) => log.push(`${Date.now() - START} ${text}`);
  const client = ignoreErrors(new Redis(connection));
  const queues = Object.fromEntries(
    ['mail', 'video'].map((name) => [name, ignoreErrors(new Queue(name, { connection }))]),
  );
  const workers = [];
  const crashed = new Set();

  for (const [index, { queue, at: start, limiter, ...options }] of spec.workers.entries()) {
    at(start, () => {
      const handle = async ({ id, data }) => {
        note(`worker ${index} runs ${id}`);
        if (data.crashes && !crashed.has(id)) {
          crashed.add(id);
          if (data.crashes === 'later') at(100, () => worker.close(true));
          else void worker.close(true);
          await new Promise(() => {});
        }
        if (data.takes) await new Promise((resolve) => setTimeout(resolve, data.takes));
        if (log.filter((line) => line.endsWith(`runs ${id}`)).length <= data.failures)
          throw Object.assign(new Error('No'), { stack: '' });
      };
      const worker = ignoreErrors(new Worker(queue, handle, { connection, ...options, ...(limiter && { limiter }) }));
      workers.push(worker);
    });
  }
  for (const [index, { queue, at: start, delay, priority, ...data }] of spec.jobs.entries()) {
    const backoff = { type: 'exponential', delay: 3 * MINUTE };
    at(start, () => queues[queue].add('job', data, { jobId: `job-${index}`, delay, priority, attempts: 3, backoff }));
  }
  if (spec.every && queues.mail.upsertJobScheduler) await queues.mail.upsertJobScheduler('tick', { every: spec.every });
  else if (spec.every) await queues.mail.add('tick', {}, { repeat: { every: spec.every } });
  const events = spec.listens ? ignoreErrors(new QueueEvents('mail', { connection })) : undefined;
  events?.on('completed', ({ jobId }) => note(`heard ${jobId}`));

  let ticks = 0;
  const TICKS = {
    counts: () => note('tick'),
    reads: async () => note(`delayed ${await queues.mail.getDelayedCount()}`),
    writes: () => client.incr('heartbeat'),
    adds: () => (ticks += 1) % 40 === 0 && queues.mail.add('extra', { takes: 700 }),
    bursts: () =>
      (ticks += 1) % 37 === 0 &&
      queues.mail.addBulk(
        [700, 0, 900, 0, 700].map((takes, index) => ({
          name: 'extra',
          data: { takes },
          opts: { priority: index % 2 },
        })),
      ),
  };
  if (TICKS[spec.interval])
    setInterval(() => void Promise.resolve(TICKS[spec.interval]()).catch(() => {}), 10 * SECOND);
  const EVENTS = {
    outage: [redis.stop, redis.start],
    pause: [() => queues.mail.pause(), () => queues.mail.resume()],
    'pause a worker': [() => workers[0]?.pause(), () => workers[0]?.resume()],
    'set back': [() => vi.setSystemTime(Date.now() - 10 * MINUTE)],
    flush: [() => client.flushall()],
  };
  for (const [index, action] of (EVENTS[spec.event] ?? []).entries()) at(spec.eventAt + index * 4 * MINUTE, action);

  const advance = chooseAdvance(redis);
  await advance(spec.split);
  await advance(LENGTH + 6 * MINUTE - spec.split);
  const result = { log: [...log], now: Date.now(), keys: await readKeys(client) };
  for (const closable of [...workers, ...Object.values(queues), events]) void closable?.close(true).catch(() => {});
  client.disconnect();
  await vi.advanceTimersByTimeAsync(SECOND);
  await redis.close();
  return result;
}

afterEach(() => void vi.useRealTimers());

test.each(['bullmq-4', 'bullmq-5', 'bullmq'])(
  'gives the same job times and keys as advancing the timers, on %s',
  async (version) => {
    const bullmq = await import(version);
    const property = fc.property(scenario, async (spec) => {
      const skipped = await run(bullmq, spec, (redis) => redis.advance);
      expect(skipped).toEqual(await run(bullmq, spec, () => vi.advanceTimersByTimeAsync));
    });
    await fc.assert(property, {
      seed: Number(process.env.SEED ?? 1),
      numRuns: Number(process.env.RUNS ?? 12) + examples.length,
      examples,
      endOnFailure: true,
    });
  },
  600_000,
);

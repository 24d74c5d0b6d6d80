import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DAY, MINUTE } from '#lib/time.ts';
import { KeyReplay } from '../record/key-replay.ts';
import { DEFAULT_SETTINGS } from '../run-spec.ts';
import { run } from '../run.ts';

const DURATION = 25 * MINUTE;
const time = fc.integer({ min: 0, max: DURATION - 3 * MINUTE });
const PRELUDE = `import { Queue, QueueEvents, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
const connection = {};
`;

const workerOptions = fc.record(
  {
    concurrency: fc.constantFrom(2, 5),
    drainDelay: fc.constantFrom(1, 10, 29),
    lockDuration: fc.constantFrom(10_000, 120_000),
    stalledInterval: fc.constantFrom(6000, 30_000, 30_000, 30_000),
    limiter: fc.constantFrom({ max: 1, duration: 5 * MINUTE }, { max: 2, duration: 1000 }),
  },
  { requiredKeys: [] },
);
const queueName = fc.constantFrom('a', 'a', 'b');

const worker = fc.tuple(queueName, fc.oneof(fc.constant({}), workerOptions), fc.constantFrom(0, 0, 1, 2501)).map(
  ([queue, options, pause]) => `${pause ? `await sleep(${pause});` : ''}
    new Worker('${queue}', async (job) => {
      console.log(job.name, job.token.slice(0, 8));
      await sleep(job.data.ms ?? 0);
      if (job.data.fails) throw new Error('no');
    }, { connection, ...${JSON.stringify(options)} }).on('error', () => {}).on('stalled', console.log);`,
);

const job = fc.record({ ms: fc.constantFrom(0, 20_000, 4 * MINUTE), fails: fc.boolean() });
const action = fc.oneof(
  fc
    .tuple(job, fc.oneof(fc.constant(0), time))
    .map(
      ([data, delay]) =>
        `queue.add('job', ${JSON.stringify(data)}, { delay: ${delay}, attempts: 2, backoff: 200_000 })`,
    ),
  fc.constantFrom(
    `queue.add('slow', { ms: 1e9 })`,
    `queue.upsertJobScheduler('cron', { pattern: '*/7 * * * *' })`,
    `queue.add('once', {}, { deduplication: { id: 'x', ttl: 400_000 } })`,
    `queue.pause()`,
    `queue.setGlobalConcurrency(1)`,
    `queue.rateLimit(300_000)`,
    `redis.set('key', 1, 'PX', 333_333)`,
    `redis.duplicate().blpop('list', 250).then(console.log)`,
    `new QueueEvents(queue.name, { connection }).on('error', () => {}).on('completed', console.log)`,
  ),
);

const producer = (actions) => `${PRELUDE}
const redis = new Redis();
const queues = { a: new Queue('a', { connection }), b: new Queue('b', { connection }) };
${actions.map(([at, name, code]) => `setTimeout(() => { const queue = queues.${name}; ${code}; }, ${at});`).join('\n')}
await sleep(${DURATION - 1000});
for (const key of (await redis.keys('*')).toSorted()) console.log(key, await redis.pttl(key));`;

const fault = fc.record({
  at: time,
  process: fc.constantFrom('w0.js', 'w1.js'),
  kind: fc.constantFrom('kill', 'kill', 'start', 'freeze', 'disconnect'),
  ms: fc.constantFrom(100, 45_000, 400_000),
});
const workers = fc.array(worker, { minLength: 1, maxLength: 2 }).map((parts) => PRELUDE + parts.join('\n'));

/** The value and expiry of each `stalled-check` key as the timeline replays them, forwards and then backwards. */
function replayStalledChecks(writes, { startTime, duration }) {
  const replay = new KeyReplay(writes, startTime);
  const times = Array.from({ length: 47 }, (_, index) => Math.floor((index * duration) / 47));
  return [...times, times[20]].map((at) => {
    const db = replay.seek(at);
    const keys = [...db.keys()].filter((key) => key.endsWith(':stalled-check'));
    return keys.toSorted().map((key) => [at, key, db.get(key), db.expireAt(key)]);
  });
}

/** A run's outcome, without lock tokens and the writes of the stalled checks. */
async function observe(spec, skipsIdleTime) {
  let turns = 0;
  const { lines, errors, endedAt, record } = await run(spec, { skipsIdleTime, onProgress: () => (turns += 1) });
  const writes = record.writes.filter((write) => !write.includes(':stalled-check'));
  const jobs = record.jobs.map(({ id, spans }) => [id, spans.map(({ state, from, to }) => [state, from, to])]);
  const outcome = {
    lines,
    errors,
    endedAt,
    jobs,
    stalledChecks: replayStalledChecks(record.writes, spec),
    writes: writes.map((write) => write.replaceAll(/(?<=-\w{12}):\d+/g, '')),
  };
  return { outcome, turns };
}

test('gives the same output, job times and keys with and without skipping', { timeout: 600_000 }, async () => {
  const actions = fc.array(fc.tuple(time, queueName, action), { minLength: 1, maxLength: 4 });
  const turns = { with: 0, without: 0 };
  await fc.assert(
    fc.property(actions, workers, workers, fc.array(fault, { maxLength: 2 }), async (list, w0, w1, faults) => {
      const files = Object.entries({ 'app.js': producer(list), 'w0.js': w0, 'w1.js': w1 });
      const spec = {
        ...DEFAULT_SETTINGS,
        duration: DURATION,
        faults,
        files: files.map(([name, source]) => ({ name, source })),
      };
      const [skipped, full] = [await observe(spec, true), await observe(spec, false)];
      expect(skipped.outcome).toEqual(full.outcome);
      turns.with += skipped.turns;
      turns.without += full.turns;
    }),
    { numRuns: Number(process.env.RUNS ?? 10), endOnFailure: true },
  );
  expect(turns.with).toBeLessThan(turns.without);
});

test.each([300_000, 305_002])('a concurrent worker starts a job added at %i ms just as it would have', async (at) => {
  const source = `${PRELUDE} new Worker('a', async () => console.log('ran'), { connection, concurrency: 5 });
    await sleep(${at}); await new Queue('a', { connection }).add('job', {}); await sleep(100); process.exit();`;
  const spec = { ...DEFAULT_SETTINGS, files: [{ name: 'app.js', source }] };
  expect((await observe(spec, true)).outcome).toEqual((await observe(spec, false)).outcome);
});

test('reaches a job that is a month away in a few hundred turns', async () => {
  const source = `${PRELUDE} await new Queue('a', { connection }).add('job', {}, { delay: ${30 * DAY} });
    new QueueEvents('a', { connection });
    new Worker('a', async () => console.log('ran'), { connection });`;
  const { outcome, turns } = await observe(
    { ...DEFAULT_SETTINGS, duration: 31 * DAY, files: [{ name: 'app.js', source }] },
    true,
  );
  expect(outcome.lines).toMatchObject([{ text: 'ran', at: expect.closeTo(30 * DAY, -2) }]);
  expect(turns).toBeLessThan(500);
});

const specOf = (source) => ({ ...DEFAULT_SETTINGS, files: [{ name: 'app.js', source: PRELUDE + source }] });
const chain = (call) => Array(8).fill(`(await ${call})`).join(' ?? ');
const chainBound = (callback) =>
  `await Promise.resolve(20)${`.then(${callback}).then(Number.bind(null, 20))`.repeat(8)}`;

test.each([
  ['timers', chain('sleep(20_000)')],
  ['BullMQ’s timers', chain('delay(20_000)')],
  ['pops from a list named like an event stream', chain("redis.blpop('app:events', 20)")],
  ['pops from a marker', chain("redis.bzpopmin('bull:b:marker', 20)")],
  ['reads of an event stream', chain("redis.xread('BLOCK', 20_000, 'STREAMS', 'bull:b:events', '$')")],
  ['manual fetches', chain("worker.getNextJob('token')")],
  ['bound pops', chainBound("redis.blpop.bind(redis, 'app:events')")],
  ['bound manual fetches', chainBound("worker.getNextJob.bind(worker, 'token', {})")],
])('keeps the timing of one statement that chains %s', async (_, statement) => {
  const spec = specOf(`import { delay } from 'bullmq';
    const [redis, worker] = [new Redis(), new Worker('a', null, { connection })];
    ${statement};
    console.log('done');`);
  const { outcome } = await observe(spec, true);
  expect(outcome.lines).toMatchObject([{ text: 'done' }]);
  expect(outcome).toEqual((await observe(spec, false)).outcome);
});

test.each([
  ['one worker', [{}]],
  ['workers with different intervals', [{ stalledInterval: 6000 }, { stalledInterval: 200_000 }]],
  ['workers in two databases', [{}, { connection: { db: 1 } }]],
])('replays the skipped stalled checks of %s', async (_, options) => {
  const spec = specOf(
    `for (const each of ${JSON.stringify(options)}) new Worker('a', async () => {}, { connection, ...each });`,
  );
  const [skipped, full] = [await observe(spec, true), await observe(spec, false)];
  expect(skipped.outcome.stalledChecks.at(-1)).toHaveLength(1);
  expect(skipped.outcome).toEqual(full.outcome);
  expect(skipped.turns).toBeLessThan(full.turns);
});

const sixWaits = (code) => `[${Array(6).fill(`await ${code}`)}]; console.log('done');`;
test('never stretches the reader’s own regular waits', async () => {
  const source = `${PRELUDE} const redis = new Redis(); ${sixWaits('sleep(20_000)')} ${sixWaits("redis.blpop('x', 20)")}`;
  const { outcome } = await observe({ ...DEFAULT_SETTINGS, duration: DAY, files: [{ name: 'app.js', source }] }, true);
  expect(outcome.lines.map(({ at }) => at)).toEqual([120_000, 240_006]);
});

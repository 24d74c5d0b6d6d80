import { describe, expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from './run-spec.ts';
import { runSource } from './testing/run-source.ts';

const IMPORTS = `import { Queue, Worker, QueueEvents, FlowProducer } from 'bullmq'; import Redis from 'ioredis';`;
const QUEUE = `${IMPORTS} const connection = {}, queue = new Queue('q', { connection });`;
const timed = ({ lines }) => lines.map(({ at, text }) => `${at} ${text}`);
const fault = (kind, at, ms?) => ({ kind, at, ms, process: 'app.js' });

test('the seed determines a run', async () => {
  const source = `${QUEUE}
    await queue.add('x', {}, { attempts: 3, backoff: { type: 'fixed', delay: 1000, jitter: 1 } });
    new Worker('q', (job, token) => { console.log(token, Math.random(), Date.now()); throw new Error('no'); }, { connection });`;
  const [first, again, other] = await Promise.all([1, 1, 2].map((seed) => runSource(source, { seed, duration: 5000 })));
  expect(first.lines).toHaveLength(3);
  expect(again).toEqual(first);
  expect(other.lines[1].at).not.toBe(first.lines[1].at);
});

test('a cron pattern without tz uses the time zone of the run', async () => {
  const source = `${QUEUE} await queue.upsertJobScheduler('s', { pattern: '0 9 * * *' });
    console.log(new Date((await queue.getJobScheduler('s')).next));`;
  expect((await runSource(source, { timeZone: 'Asia/Kolkata' })).printed).toEqual(['2024-01-31T03:30:00.000Z']);
});

test.each([
  `{ host: 'redis.example', password: 'secret', db: 2, tls: {} }`,
  `{ url: process.env.REDIS_URL }`,
  `{ path: '/redis.sock', enableAutoPipelining: true }`,
  `{ sentinels: [{ host: 'sentinel.example', port: 26379 }], name: 'main' }`,
  `{ sentinels: [{ host: 'sentinel.example', port: 26379 }], name: 'main', failoverDetector: true }`,
  `new Redis('rediss://user:secret@redis.example:6380/1', { maxRetriesPerRequest: null, lazyConnect: true })`,
  `new Redis.Cluster([{ host: 'redis.example', port: 7000 }])`,
])('a flow completes over %s', async (connection) => {
  const source = `${IMPORTS} const options = { connection: ${connection} };
    const events = new QueueEvents('{q}', options);
    await events.waitUntilReady();
    new Worker('{q}', async (job) => job.data.text ?? Object.values(await job.getChildrenValues()), options);
    const children = [{ name: 'child', queueName: '{q}', data: { text: 'é😀' } }];
    const { job } = await new FlowProducer(options).add({ name: 'parent', queueName: '{q}', children });
    console.log(await job.waitUntilFinished(events));`;
  expect(await runSource(source, { duration: 1000 })).toMatchObject({ errors: [], printed: [`[ 'é😀' ]`] });
});

describe('errors', () => {
  test.each([
    ['const = 1', 'SyntaxError'],
    ['let a; let a', 'already been declared'],
    ['enum E { A }; const e: E = E.A; throw new RangeError(E[e])', 'RangeError: A'],
    ['setTimeout(() => null.x, 5)', 'TypeError'],
    ['Promise.reject(new Error("lost"))', 'Error: lost'],
    ['function f() { await g(); }', 'Add async'],
    ['[1].map((x) => f(await x))', 'Add async'],
    ['function f() { for await (const x of y); }', 'Add async'],
    ['export function f() { await (g()); }', 'Add async'],
    ['throw 42', 'Uncaught 42'],
    ['import express from "express"', 'Available modules: bullmq, ioredis'],
    ['new Worker("q")', 'Worker is not defined'],
    ['await new Promise(() => {})', 'top-level await'],
    ['await new (require("ioredis"))().zadd("k", "x", "m")', 'ReplyError: ERR value is not a valid float'],
    ['new (require("bullmq").Worker)("q", "./job.js", { connection: {} })', 'Pass a function'],
  ])('%s ends the process and names its line', async (line, message) => {
    const { errors, processes } = await runSource(`// First line\n${line}\nconsole.log()`);
    expect(errors).toMatchObject([{ process: 'app.js', line: 2, message: expect.stringContaining(message) }]);
    expect(processes[0].endedAt).toBeDefined();
  });

  test.each([
    "await redis.zadd('k', 1, 'm', 'GT');",
    "return redis.call('ZADD', 'k', 'x', 'm');",
    "redis.zadd('k', 'x', 'm');",
    "await redis.zadd('k',\nscore(), 'm');",
    "await Promise.all([redis.zadd('k', 'x', 'm'),\nredis.get('k')]);",
    "try { await redis.zadd('k', 'x', 'm'); }\ncatch (error) { throw error; }",
    "await redis.sendCommand(new Redis.Command('nope'));",
    "await redis.eval('return nope()', 0);",
    "redis.defineCommand('f', { numberOfKeys: 0, lua: 'return nope()' }); await redis.f();",
    "await new Redis().zadd('k', 'x', 'm');",
    "await new Redis({ enableAutoPipelining: true }).zadd('k', 'x', 'm');",
    "await new Redis.Cluster([{ host: 'redis.example', port: 7000 }]).zadd('k', 'x', 'm');",
    "const batch = redis.pipeline().zadd('k', 'x', 'm');\nthrow (await batch.exec())[0][0];",
    "const batch = redis.multi().zadd('k');\nawait batch.get('k').exec();",
    "const batch = redis.multi().zadd('k', 'x', 'm');\nthrow (await batch.get('k').exec())[0][0];",
    "await redis.set('bull:q:id', 'x'); await queue.add('x', {});",
  ])('a refused command is blamed on the line that sent it: %s', async (statement) => {
    const { errors } = await runSource(`${QUEUE} const redis = new Redis();
      async function send() {
        ${statement}
      }
      function score() { return 'x'; }
      await redis.ping();
      await Promise.all([send(), score()]);`);
    expect(errors).toMatchObject([{ line: 3, message: expect.stringContaining('ReplyError') }]);
  });

  test("a printed stack has only the reader's frames", async () => {
    const { printed } = await runSource('\nconsole.error(new Error("x"))');
    expect(printed).toEqual(['Error: x', expect.stringContaining('app.js:2')]);
  });

  test.each([
    ['for (;;) try { while (true); } catch {}', 'loop iterations'],
    ['const again = () => { Promise.resolve().then(again); }; again()', 'promise callbacks'],
    ['for (;;) console.log(1)', '10,000 log lines'],
    ['console.log("x".repeat(3e6))', 'characters of output'],
    [`${QUEUE} await queue.addBulk(Array(1e6).fill({ name: 'x' }))`, '50,000 jobs'],
    [
      `${IMPORTS} new Redis().eval("for i = 0, 5e4 do redis.call('xadd', 'e', '*', 'event', 'added') end", 0)`,
      '50,000 jobs',
    ],
  ])('limit %# is named', async (source, limit) => {
    expect((await runSource(source)).errors).toMatchObject([{ message: expect.stringContaining(limit) }]);
  });

  test.each([
    [{ files: [{ name: 'a', source: ' '.repeat(100_001) }] }, 'limit of 100,000 characters'],
    [{ files: [] }, 'at least one file'],
    [{ duration: NaN }, 'duration'],
    [{ timeZone: 'Mars' }, 'IANA'],
    [{ faults: [fault('freeze', 0, -1)] }, 'length of a fault'],
    [{ faults: [{ ...fault('kill', 0), process: 'other' }] }, 'one of the files'],
  ])('invalid spec %# is refused', async (settings, message) => {
    await expect(runSource('', settings)).rejects.toThrow(message);
  });
});

describe('processes', () => {
  const BUSY = `setTimeout(console.log, 10, 'timer'); const end = Date.now() + 5000; while (Date.now() < end); console.log('done');`;

  test.each([
    ['process.exit(1)', 1],
    ['process.exitCode = 3', 3],
    ['process.exitCode = 3; setTimeout(() => process.exit())', 3],
    ['process.on("exit", () => { process.exitCode = 4; })', 4],
    ['process.exitCode = 3; process.exit(0)', undefined],
    ['process.exitCode = 3; setInterval(() => {}, 1e5)', undefined],
    ['throw new Error("reported as an error")', undefined],
  ])('%s has the exit code %s', async (source, exitCode) => {
    expect((await runSource(source)).processes[0].exitCode).toBe(exitCode);
  });

  test('a timer that is too long fires immediately, with the warning that explains why', async () => {
    expect(timed(await runSource('setTimeout(console.log, 2 ** 31, "fired")'))).toEqual([
      '0 (node:1001) TimeoutOverflowWarning: 2147483648 does not fit into a 32-bit signed integer.',
      '0 Timeout duration was set to 1.',
      '1 fired',
    ]);
  });

  test.each(['process.memoryUsage()', 'crypto.createHash("md5")'])('%s gives one notice', async (call) => {
    const { errors, notices } = await runSource(`\n${call};\n${call}`);
    expect({ errors, notices }).toMatchObject({ errors: [], notices: [{ process: 'app.js', line: 2 }] });
  });

  test('a busy-wait blocks only its own process', async () => {
    const files = [
      { name: 'a', source: BUSY },
      { name: 'b', source: 'console.log(performance.now())', startAt: 20 },
    ];
    expect(timed(await runSource('', { files }))).toEqual(['20 0', '5000 done', '5000 timer']);
  });

  test('a process that is killed during a busy-wait has no further effect', async () => {
    expect(await runSource(BUSY, { faults: [fault('kill', 100)] })).toMatchObject({ lines: [], endedAt: 100 });
  });

  test('SIGTERM lets a worker finish its job only if it is handled', async () => {
    const source = `${QUEUE} await queue.add('x', {}); await queue.close();
      const worker = new Worker('q', () => new Promise((done) => setTimeout(done, 1000)), { connection });
      worker.on('completed', () => console.log('completed'));`;
    const faults = [fault('sigterm', 500)];
    expect(await runSource(source, { faults })).toMatchObject({ printed: [], endedAt: 500 });
    const graceful = await runSource(`${source} process.on('SIGTERM', () => worker.close());`, { faults });
    expect(graceful.printed).toEqual(['completed']);
    expect(graceful.endedAt).toBeLessThan(1100);
  });

  test('skew moves Date but not timers, and survives a restart', async () => {
    const source = `setTimeout(() => console.log(Date.now() - ${DEFAULT_SETTINGS.startTime}, performance.now()), 100)`;
    const result = await runSource(source, {
      faults: [fault('skew', 50, -30), fault('start', 60), fault('start', 200)],
    });
    expect(timed(result)).toEqual(['100 70 100', '300 270 100']);
  });
});

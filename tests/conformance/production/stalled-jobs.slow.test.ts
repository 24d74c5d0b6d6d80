/** Checks the claims and advice of the lesson on stalled jobs against BullMQ. */
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Fault } from '#engine/runtime/run-spec.ts';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { RealRedis } from '../../helpers/real-redis.ts';

interface Setup {
  readonly options?: string;
  readonly add?: string;
  /** Code to run once the worker has started. */
  readonly after?: string;
  readonly faults?: readonly Fault[];
  readonly duration?: number;
}

const ADD = "queue.add('job', {}, { jobId: 'a', attempts: 9 })";

/** Runs one job in the lab. A restarted process does not add it again. */
async function runJob(
  handler: string,
  { options = '', add = ADD, after = '', faults = [], duration = 200_000 }: Setup = {},
): ReturnType<typeof runSource> {
  const result = await runSource(
    `import { Queue, Worker } from 'bullmq';
    import Redis from 'ioredis';
    import { setTimeout as sleep } from 'node:timers/promises';
    const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    const redis = new Redis().on('error', () => {});
    const queue = new Queue('q', { connection: {} }).on('error', () => {});
    if (await redis.setnx('added', 1)) await ${add};
    const worker = new Worker('q', async (job, token) => {
      console.log('started');
      ${handler};
    }, { connection: {}, ${options} });
    worker.on('completed', () => console.log('completed'));
    worker.on('failed', (job, error) => console.log(error.message));
    worker.on('error', (error) => console.log(error.message));
    ${after}`,
    { faults, duration },
  );
  expect(result.errors).toEqual([]);
  return result;
}

const fault = (kind: 'start' | 'kill' | 'sigterm', at: number): Fault => ({ kind, at, process: 'app.js' });
const RESTARTS = { faults: [1, 2, 3, 4].map((n) => fault('start', n * 70_000)), duration: 350_000 };
const LIMIT = 'job stalled more than allowable limit';
const MISSING = 'Missing lock for job a. moveToFinished';

test('a slow asynchronous job does not stall', async () => {
  expect((await runJob('await sleep(150_000)')).printed).toEqual(['started', 'completed']);
});

test('a worker that restarts a second after a crash recovers the job a minute later', async () => {
  const { lines } = await runJob('await sleep(40_000)', { faults: [fault('kill', 3000), fault('start', 4000)] });
  expect(lines.filter(({ text }) => text === 'started').map(({ at }) => Math.round(at / 1000))).toEqual([0, 64]);
});

test.each<[string, Setup]>([
  ['no worker is running', {}],
  ['the worker skips the check', { ...RESTARTS, options: 'skipStalledCheck: true' }],
])('a stalled job stays active if %s', async (_, setup) => {
  const { record } = await runJob('process.exit()', setup);
  expect(record.jobs[0]!.spans.map(({ state }) => state)).toEqual(['waiting', 'active']);
});

test('a handler that never resolves keeps its lock, and blocks other jobs, removal and close()', async () => {
  const { printed } = await runJob('await new Promise(() => {})', {
    after: `await queue.add('next', {});
      await sleep(150_000);
      console.log(await queue.getJobState('a'), await redis.pttl('bull:q:a:lock') > 0, await queue.remove('a'));
      worker.close().then(() => console.log('closed'));`,
  });
  expect(printed).toEqual(['started', 'active true 0']);
});

test.each<[string, string, Setup]>([
  ['a blocked event loop', 'block(35_000); await sleep(1000)', {}],
  ['a deleted lock', "await redis.del('bull:q:a:lock'); await sleep(20_000)", {}],
  [
    'a long disconnection',
    'await sleep(80_000)',
    { faults: [{ kind: 'disconnect', process: 'app.js', at: 1000, ms: 35_000 }] },
  ],
])('%s causes both lock errors', async (_, handler, setup) => {
  expect((await runJob(handler, setup)).printed).toEqual(
    expect.arrayContaining(['could not renew lock for job a', MISSING]),
  );
});

test('a handler that completes its own job gets “Missing lock”', async () => {
  expect((await runJob('await job.moveToCompleted(null, token, false)')).printed).toContain(MISSING);
});

test('awaiting setImmediate between chunks keeps the lock, but awaiting a resolved promise does not', async () => {
  const loop = 'for (let i = 0; i < 50; i++) { block(1000); await';
  expect((await runJob(`${loop} new Promise(setImmediate) }`)).printed).toEqual(['started', 'completed']);
  expect((await runJob(`${loop} Promise.resolve() }`)).printed).toContain(MISSING);
});

test('a lock of over twice the pause survives a pause just before its first renewal', async () => {
  const { printed } = await runJob('await sleep(35_900); block(35_000)', { options: 'lockDuration: 72_000' });
  expect(printed).toEqual(['started', 'completed']);
});

test.each([
  ['', 2],
  ['maxStalledCount: 0', 1],
  ['maxStalledCount: 3', 4],
])('with { %s }, a crashing job starts %i times despite its attempts', async (options, starts) => {
  const { printed } = await runJob('process.exit()', { ...RESTARTS, options });
  expect(printed).toEqual([...Array<string>(starts).fill('started'), LIMIT]);
});

test('retry() runs a job that failed at the stall limit', async () => {
  const { printed } = await runJob('if (job.attemptsStarted < 3) process.exit()', {
    ...RESTARTS,
    after: "worker.on('failed', (job) => job.retry())",
  });
  expect(printed).toEqual(['started', 'started', LIMIT, 'started', 'completed']);
});

test('a scheduler’s job is exempt from the stall limit', async () => {
  const { printed } = await runJob('process.exit()', {
    ...RESTARTS,
    add: "queue.upsertJobScheduler('s', { every: 3_600_000 })",
  });
  expect(printed).toEqual(Array<string>(5).fill('started'));
});

test.each([
  ['await worker.close()', 30, 1],
  ['await worker.close()', 10, 2],
  ['worker.close()', 30, 2],
  ['await worker.close(true)', 30, 2],
])('with %s and a grace period of %i s, a 20 s job completes on run %i', async (close, grace, runs) => {
  const { printed } = await runJob('await sleep(20_000)', {
    after: `process.on('SIGTERM', async () => { ${close}; process.exit(); })`,
    faults: [fault('sigterm', 1000), fault('kill', 1000 + grace * 1000), fault('start', 40_000)],
  });
  expect(printed).toEqual([...Array<string>(runs).fill('started'), 'completed']);
});

test('a worker renews the lock while its sandboxed processor is blocked', async () => {
  const real = await RealRedis.start();
  const folder = mkdtempSync(join(tmpdir(), 'sandboxed-'));
  const processor = join(folder, 'processor.cjs');
  writeFileSync(
    processor,
    `const { existsSync, writeFileSync } = require('node:fs');
    module.exports = async () => {
      writeFileSync(__dirname + '/blocked', '');
      while (existsSync(__dirname + '/blocked')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    };`,
  );
  const queue = new Queue('q', real.queueOptions);
  const worker = new Worker('q', processor, { ...real.queueOptions, lockRenewTime: 100 });
  onTestFinished(async () => {
    rmSync(folder, { recursive: true });
    await Promise.all([worker.close(), queue.close()]);
    await real.stop();
  });

  await queue.add('job', {});
  await vi.waitUntil(() => existsSync(join(folder, 'blocked')), { timeout: 60_000 });
  await once(worker, 'locksRenewed');
  await once(worker, 'locksRenewed');
  rmSync(join(folder, 'blocked'));
  expect((await once(worker, 'completed'))[0]).toMatchObject({ attemptsStarted: 1, stalledCounter: 0 });
});

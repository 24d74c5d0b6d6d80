/** When a lock is lost, and how long its job then takes to recover. */
import { Worker } from 'bullmq';
import { describe, expect } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { direct, test, until } from '../../helpers/deployment.ts';
import { runProgram } from '../../helpers/run-program.ts';
import { ADVICE_TEXT } from './advice-text.ts';

const PRELUDE = `import { Queue, Worker } from 'bullmq';
  import { setTimeout as sleep } from 'node:timers/promises';
  const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
  const queue = new Queue('q', { connection: {} });`;

/** @param at when the jobs arrive, as a fraction of the renewal timer's period */
async function losesLock(handler: string, concurrency: number, lockDuration: number, at: number): Promise<boolean> {
  const { printed, errors } = await runSource(
    `${PRELUDE}
    new Worker('q', async () => { ${handler} }, { connection: {}, concurrency: ${concurrency}, lockDuration: ${lockDuration} })
      .on('completed', () => console.log('completed'))
      .on('error', (error) => console.log(error.message));
    await sleep(${(at * lockDuration) / 4});
    await queue.addBulk(Array(${concurrency}).fill({ name: 'resize', data: {} }));`,
    { duration: 900_000 },
  );
  expect(errors).toEqual([]);
  if (printed.some((line) => line.includes('Missing lock'))) return true;
  expect(printed).toEqual(Array(concurrency).fill('completed'));
  return false;
}

async function sweep(handler: string, concurrency: number, lockDuration: number): Promise<boolean[]> {
  const results = [];
  for (const at of [0, 0.5, 0.99]) results.push(await losesLock(handler, concurrency, lockDuration, at));
  return results;
}

describe('a handler that blocks for 20 seconds at a time', () => {
  const LESSON = ADVICE_TEXT.get('lesson production/stalled-jobs');

  describe.each([
    ['in five jobs at a time', 5, 'await sleep(2000); block(20_000)'],
    [
      'several times in one job',
      1,
      'for (let i = 0; i < 2; i++) { block(20_000); await new Promise(setImmediate); block(20_000); await sleep(9000) }',
    ],
  ])('%s', (_, concurrency, handler) => {
    test('loses a lock of just over twice that', async () => {
      expect(await sweep(handler, concurrency, 44_000)).toContain(true);
    });

    test('keeps a lock of ten times that for each concurrent job', async () => {
      expect(LESSON).toContain('ten times the longest block, multiplied by the total `concurrency`');
      expect(await sweep(handler, concurrency, 10 * 20_000 * concurrency)).toEqual([false, false, false]);
    });
  });

  test.each([
    ['loses the default lock', 30_000, 'Missing lock'],
    ['keeps a lock that follows the rule', 10 * 20_000 * 3, 'completed'],
  ])('stops another worker in its process, which %s', async (_, lockDuration, outcome) => {
    expect(LESSON).toContain('Set it on every worker in that process');
    const { printed } = await runSource(
      `${PRELUDE}
      new Worker('q', () => sleep(5000), { connection: {}, lockDuration: ${lockDuration}, skipStalledCheck: true })
        .on('completed', () => console.log('completed'))
        .on('error', (error) => console.log(error.message));
      await queue.add('email', {});
      const resize = async () => { await sleep(2000); block(20_000) };
      new Worker('images', resize, { connection: {}, concurrency: 2, lockDuration: 10 * 20_000 * 3 });
      await new Queue('images', { connection: {} }).addBulk(Array(2).fill({ name: 'resize', data: {} }));`,
      { duration: 100_000 },
    );
    expect(printed).toContainEqual(expect.stringContaining(outcome));
  });
});

// This needs a real process, because it depends on the phase of Node's event loop in which a renewal's reply is read.
test.for([
  ['loses', 3, /Missing lock/],
  ['keeps', 10, /^completed/],
] as const)(
  'a handler that blocks twice after each progress report %s a lock of %i times its longest block',
  async ([, multiple, outcome], { app }) => {
    const link = await app.link(await app.server());
    const { stdout } = await runProgram(
      `import { Queue, Worker } from 'bullmq';
      const connection = { host: '127.0.0.1', port: Number(process.env.REDIS_PORT) };
      const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      async function handler(job) {
        for (let step = 0; step < 8; step++) {
          await job.updateProgress(step);
          block();
          await new Promise(setImmediate);
          block();
        }
      }
      const finish = (outcome) => process.stdout.write(outcome, () => process.exit());
      await new Queue('q', { connection }).add('export', {});
      new Worker('q', handler, { connection, lockDuration: ${500 * multiple}, skipStalledCheck: true })
        .on('completed', () => finish('completed'))
        .on('error', ({ message }) => message.includes('Missing lock') && finish(message));`,
      link.address.port,
    );
    expect(stdout).toMatch(outcome);
  },
);

test('recovery takes from about half a minute to over a minute, depending on when the worker dies', async () => {
  const waits = [];
  for (const [secondWorkerAt, crashAt] of [
    [2, 31],
    [2, 59],
    [28, 31],
    [28, 44],
    [60, 31],
  ] as const) {
    const { lines } = await runSource(
      `${PRELUDE}
      await queue.add('invoice', {});
      const first = new Worker('q', () => new Promise(() => {}), { connection: {} });
      setTimeout(() => first.close(true), ${crashAt * 1000});
      await sleep(${secondWorkerAt * 1000});
      new Worker('q', async () => console.log('recovered'), { connection: {} });`,
      { duration: 200_000 },
    );
    waits.push(Math.round(lines[0]!.at / 1000) - crashAt);
  }
  expect(Math.min(...waits), String(waits)).toBeLessThan(40);
  expect(Math.max(...waits), String(waits)).toBeGreaterThan(70);
});

test('a full server refuses to renew a lock, so a long job runs again once there is room', async ({ app }) => {
  const server = await app.server();
  const queue = app.queue(direct(server));
  await queue.add('export', {});
  let runs = 0;
  async function handler(): Promise<void> {
    if (++runs > 1) return;
    await server.call('CONFIG', 'SET', 'maxmemory', '1');
    await until(async () => (await server.call('EXISTS', 'bull:mail:1:lock')) === 0);
    await server.call('CONFIG', 'SET', 'maxmemory', '0');
  }
  const options = { connection: direct(server), lockDuration: 1500, stalledInterval: 200 };
  const worker = app.own(new Worker('mail', handler, options), (own) => own.close(true));
  worker.on('error', ({ message }) => app.errors.push(message));
  await until(() => queue.getCompletedCount());
  expect(runs).toBe(2);
  expect(app.errors).toContainEqual(expect.stringContaining('Missing lock'));
});

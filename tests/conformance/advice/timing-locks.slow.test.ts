/** When a lock is lost, and how long its job then takes to recover. */
import { Worker } from 'bullmq';
import { describe, expect } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { direct, test, until } from '../../helpers/deployment.ts';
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
    { duration: 300_000 },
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

    test('keeps a lock of three times that for each concurrent job', async () => {
      expect(ADVICE_TEXT.get('lesson production/stalled-jobs')).toMatch(/by `concurrency`.+at least three times that/);
      expect(await sweep(handler, concurrency, 3 * 20_000 * concurrency)).toEqual([false, false, false]);
    });
  });
});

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

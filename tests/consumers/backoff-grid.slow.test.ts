import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { createRedis } from '#engine/testing/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { GRID, measureRetries } from './backoff-grid.cjs';

const TITLE = 'retries after $backoff ms, with a concurrency of $concurrency and $work ms of work';

afterEach(() => void vi.useRealTimers());

describe.each(['bullmq-4', 'bullmq-5', 'bullmq'])('%s under fake timers', (version) => {
  test.each(GRID)(TITLE, async (settings) => {
    const bullmq = await import(version);
    vi.useFakeTimers();
    const { connection, advance, close } = createRedis();
    const [lateness] = await Promise.all([measureRetries(bullmq, connection, settings), advance(30_000)]);
    await close();
    expect(lateness).toEqual([0, 0]);
  });
});

describe('the lab', () => {
  test.each(GRID)(TITLE, async (settings) => {
    const { printed } = await runSource(`
      import { Queue, Worker } from 'bullmq';
      ${measureRetries}
      console.log(JSON.stringify(await measureRetries({ Queue, Worker }, {}, ${JSON.stringify(settings)})));`);
    // The lab's commands take time.
    expect(Math.max(...JSON.parse(printed.at(-1)))).toBeLessThan(20);
  });
});

test('retries on real Redis without waiting for the next poll', async () => {
  const bullmq = await import('bullmq');
  const real = await RealRedis.start();
  onTestFinished(() => real.stop());
  const results = await Promise.all(
    GRID.map((settings) => measureRetries(bullmq, { path: real.socketPath }, settings)),
  );
  const lateness = results.flat().toSorted((a, b) => a - b);
  // A missed marker costs about three seconds or more. Some are allowed, because real replies can arrive in either order.
  expect(lateness[Math.floor(0.75 * lateness.length)]).toBeLessThan(2000);
});

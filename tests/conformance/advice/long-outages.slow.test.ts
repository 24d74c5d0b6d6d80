/** The recommended worker and the shutdown recipe, at many moments of outages that last minutes. */
import { EventEmitter } from 'node:events';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadFunction, loadRecipe, readRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const connectionOptions = loadRecipe('connection-settings');
const MOMENTS = [0, 1000, 3000, 5000, 10_000, 30_000, 300_000];

// ioredis logs the errors of a connection that BullMQ reopens after close().
beforeAll(() => void vi.spyOn(console, 'error').mockImplementation(() => {}));
afterAll(() => vi.restoreAllMocks());

/** Sends the recipe a SIGTERM, and returns its `process.exit`. */
function shutDown(worker) {
  const process = Object.assign(new EventEmitter(), { exit: vi.fn() });
  loadFunction(readRecipe('graceful-shutdown'), 'closeOnShutdown', { process })([worker], { deadlineMs: 25_000 });
  process.emit('SIGTERM');
  return process.exit;
}

describe.each(BULLMQ_VERSIONS)('on BullMQ $version', ({ bullmq }) => {
  /** Stops Redis while a worker is idle, or is two seconds from the end of a job. */
  async function startOutage({ isBusy, overrides, lockDuration = 30 * MINUTE }) {
    const { redis, own } = startOnFakeClock();
    const queue = own(new bullmq.Queue('mail', { connection: redis.connection }));
    const handler = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 3000)));
    const connection = { ...connectionOptions(redis.connection).worker, ...overrides };
    const worker = own(new bullmq.Worker('mail', handler, { connection, lockDuration }));
    const job = isBusy && (await queue.add('invoice', {}));
    await tick(1000);
    redis.stop();
    return { redis, worker, handler, job };
  }

  async function stateAfterOutage(ms, overrides) {
    const { redis, handler, job } = await startOutage({ isBusy: true, overrides });
    await tick(ms);
    await redis.start();
    await tick(MINUTE);
    expect(handler).toHaveBeenCalledOnce();
    return job.getState();
  }

  test.each([10_000, 250_000, 400_000, 700_000])('a job that ends in an outage of %i ms completes', async (ms) => {
    expect(await stateAfterOutage(ms)).toBe('completed');
  });

  test('without maxRetriesPerRequest: null, a long outage fails a job that succeeded and still has its lock', async () => {
    for (const source of ['note max-retries', 'message retries-option']) {
      expect(ADVICE_TEXT.get(source)).not.toContain('options instead');
    }
    expect(await stateAfterOutage(400_000, { maxRetriesPerRequest: 20 })).toBe('failed');
  });

  test.each([null, 20])(
    'with the default lock and maxRetriesPerRequest: %s, a long outage makes the job run twice',
    async (maxRetriesPerRequest) => {
      for (const source of ['note max-retries', 'lesson production/connections']) {
        expect(ADVICE_TEXT.get(source)).toContain(
          'if its lock outlasts the outage. With the default lock, that job runs twice',
        );
      }
      const outage = { isBusy: true, overrides: { maxRetriesPerRequest }, lockDuration: 30_000 };
      const { redis, handler, job } = await startOutage(outage);
      await tick(400_000);
      await redis.start();
      await tick(3 * MINUTE);
      expect([handler.mock.calls.length, await job.getState()]).toEqual([2, 'completed']);
    },
  );

  test.each([10_000, 30_000])('an idle worker’s close() hangs if it is called %i ms into an outage', async (at) => {
    expect(ADVICE_TEXT.get('note close-hangs')).toContain('even if the worker is idle');
    const { redis, worker } = await startOutage({ isBusy: false });
    await tick(at);
    const closed = vi.fn();
    void worker.close().then(closed);
    await tick(10 * MINUTE);
    expect(closed).not.toHaveBeenCalled();
    await redis.start();
    await tick(MINUTE);
    // On BullMQ 5, it can go on hanging after Redis is back.
    if (bullmq === BULLMQ_VERSIONS[0].bullmq) expect(closed).toHaveBeenCalled();
  });

  describe.each([
    ['an idle', false],
    ['a busy', true],
  ])('with %s worker', (_, isBusy) => {
    test.each(MOMENTS)('close(true) returns if it is called %i ms into an outage', async (at) => {
      const { worker } = await startOutage({ isBusy });
      await tick(at);
      const closed = vi.fn();
      void worker.close(true).then(closed);
      await tick(5000);
      expect(closed).toHaveBeenCalled();
    });

    test.each(MOMENTS)('the recipe exits by its deadline if SIGTERM arrives %i ms into an outage', async (at) => {
      const { worker } = await startOutage({ isBusy });
      await tick(at);
      const exit = shutDown(worker);
      await tick(25_000);
      expect(exit).toHaveBeenCalled();
    });
  });

  test('the recipe saves the job’s result and exits normally if Redis returns before the deadline', async () => {
    const { redis, worker, job } = await startOutage({ isBusy: true });
    const exit = shutDown(worker);
    await tick(5000);
    await redis.start();
    await tick(19_000);
    expect([exit.mock.calls, await job.getState()]).toEqual([[[]], 'completed']);
  });
});

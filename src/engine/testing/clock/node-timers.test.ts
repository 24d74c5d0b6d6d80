import { scheduler, setInterval as repeat, setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const originalSleep = sleep;
const original = AbortSignal.timeout;

let redis;
beforeEach(() => {
  vi.useFakeTimers();
  redis = createRedis();
});
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
});

test('aborts with a TimeoutError at the fake time', async () => {
  const signal = AbortSignal.any([AbortSignal.timeout(10_000)]);
  await redis.advance(9999);
  expect(signal.aborted).toBe(false);
  await redis.advance(1);
  expect(signal.reason.name).toBe('TimeoutError');
});

test.each([-1, 1.5, '5'])('rejects a delay of %j', (ms) => expect(() => AbortSignal.timeout(ms)).toThrow('delay'));

test('restores AbortSignal.timeout with real timers, and follows the next fake clock', async () => {
  vi.useRealTimers();
  expect(AbortSignal.timeout).toBe(original);
  vi.useFakeTimers();
  const signal = AbortSignal.timeout(10_000);
  await redis.advance(10_000);
  expect(signal.aborted).toBe(true);
});

test('restores AbortSignal.timeout when the last server closes', async () => {
  const other = createRedis();
  for (const server of [redis, other]) {
    expect(AbortSignal.timeout).not.toBe(original);
    await server.close();
  }
  expect(AbortSignal.timeout).toBe(original);
});

test.each([false, true])(
  'runs timers/promises on the fake clock, and restores it (fakeNodeBuiltins: %s)',
  async (fakeNodeBuiltins) => {
    vi.useRealTimers();
    vi.useFakeTimers({ now: 0, fakeNodeBuiltins });
    await redis.advance(0);
    const events = [];
    const log = (name) => events.push(`${name} ${Date.now()}`);
    void sleep(1000, 'slept').then(log);
    void scheduler.wait(2000).then(() => log('waited'));
    sleep(9000, 'late', { signal: AbortSignal.timeout(3000) }).catch(({ cause }) => log(cause.name));
    (async () => {
      for await (const name of repeat(4000, 'tick', { signal: AbortSignal.timeout(9000) })) log(name);
    })().catch(({ name }) => log(name));
    await redis.advance(20_000);
    expect(events).toEqual([
      'slept 1000',
      'waited 2000',
      'TimeoutError 3000',
      'tick 4000',
      'tick 8000',
      'AbortError 9000',
    ]);
    vi.useRealTimers();
    await sleep(1);
    expect(sleep).toBe(originalSleep);
  },
);

import { execFileSync } from 'node:child_process';
import { Queue, Worker } from 'bullmq';
import { Redis as Redis6 } from 'ioredis';
import { Redis as Redis5 } from 'ioredis-5';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

// An address stays intercepted for the life of the process, so these tests use ones that no other test does.
const URL = 'redis://intercepted.invalid:6379';

let redis;
beforeEach(() => void (redis = createRedis()));
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.each([
  ['ioredis 5', Redis5],
  ['ioredis 6', Redis6],
])('%s', (_, Redis) => {
  function openClient(...options) {
    const errors = [];
    const client = new Redis(...options).on('error', ({ code, message }) => errors.push(code ?? message));
    onTestFinished(() => client.disconnect());
    return { client, errors };
  }

  test.each(['redis://:secret@', 'redis://ada:secret@', 'rediss://ada:secret@'])(
    'connects to %s… silently, and selects the database',
    async (start) => {
      vi.useFakeTimers();
      const warn = vi.spyOn(console, 'warn');
      redis.intercept(URL);
      const { client, errors } = openClient(`${start}intercepted.invalid/3`);
      await client.set('key', 'value');
      expect(await openClient({ ...redis.connection, db: 3 }).client.get('key')).toBe('value');
      expect([errors, warn.mock.calls]).toEqual([[], []]);
    },
  );

  test('treats the loopback names as one address, and leaves other ports alone', async () => {
    const other = createRedis();
    onTestFinished(other.close);
    redis.intercept({ host: 'localhost', port: 7 });
    for (const host of ['localhost', '127.0.0.1', '::1']) await openClient({ host, port: 7 }).client.incr('visits');
    expect(await openClient(redis.connection).client.get('visits')).toBe('3');
    expect(await openClient(await other.listen()).client.get('visits')).toBeNull();
  });

  test('refuses connections after stop() or close(), until it is started or intercepted again', async () => {
    vi.useFakeTimers();
    redis.intercept(URL);
    const { client, errors } = openClient(URL);
    await client.set('key', 'first');
    for (const restart of [redis.start, () => redis.intercept(URL)]) {
      redis.stop();
      await redis.advance(1000);
      expect(new Set(errors.splice(0))).toEqual(new Set(['ECONNREFUSED']));
      restart();
      await redis.advance(6000);
      expect(await client.get('key')).toBe('first');
    }

    await redis.close();
    await redis.advance(1000);
    expect(new Set(errors)).toEqual(new Set(['ECONNREFUSED']));
    expect(() => redis.intercept(URL)).toThrow('has been closed');
    redis = createRedis();
    redis.intercept(URL);
    await redis.advance(6000);
    expect(await client.get('key')).toBeNull();
  });

  test('moves open connections to the server that takes over the address', async () => {
    vi.useFakeTimers();
    const first = createRedis();
    onTestFinished(first.close);
    first.intercept(URL);
    const { client } = openClient(URL);
    await client.set('key', 'first');
    redis.intercept(URL);
    await redis.advance(1000);
    expect(await client.get('key')).toBeNull();
  });
});

test('retries on the fake clock for an application that only has a URL', async () => {
  vi.useFakeTimers({ now: 1e12 });
  redis.intercept(URL);
  const attempts = [];
  const connection = { url: URL };
  const queue = new Queue('payouts', { connection });
  const worker = new Worker('payouts', () => Promise.reject(new Error(attempts.push(Date.now() - 1e12))), {
    connection,
  });
  await queue.add('pay', {}, { attempts: 4, backoff: { type: 'exponential', delay: 1000 } });
  await vi.advanceTimersByTimeAsync(8000);
  expect(attempts).toEqual([0, 1000, 3000, 7000]);
  await Promise.all([worker.close(), queue.close()]);
});

test('makes the first connection of ioredis 5 in a process without a turn of the event loop', () => {
  const source = `
    import { createRedis } from './src/engine/testing/index.ts';
    import { Redis } from 'ioredis-5';
    createRedis().intercept('${URL}');
    const client = new Redis('${URL}');
    setImmediate(() => {
      console.log(client.status);
      client.disconnect();
    });
    // Replies only skip the event loop under fake timers, which this imitates.
    setTimeout.clock = { now: 0, setTimeout, clearTimeout };`;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', source], { encoding: 'utf8' })).toBe('ready\n');
});

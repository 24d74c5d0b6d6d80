import { once } from 'node:events';
import { connect } from 'node:net';
import { Redis as Redis6 } from 'ioredis';
import { Redis as Redis5 } from 'ioredis-5';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from './create-redis.ts';

let redis;
beforeEach(() => void (redis = createRedis()));
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
});

describe.each([
  ['ioredis 5', Redis5],
  ['ioredis 6', Redis6],
])('%s', (_, Redis) => {
  function openClient(options = redis.connection) {
    const errors = [];
    const client = new Redis(options).on('error', ({ code, message }) => errors.push(code ?? message));
    onTestFinished(() => client.disconnect());
    return { client, errors };
  }

  test('keeps servers and databases apart', async () => {
    await openClient().client.set('key', 'café');
    expect(await openClient().client.get('key')).toBe('café');
    expect(await openClient({ ...redis.connection, db: 1 }).client.get('key')).toBeNull();
    const other = createRedis();
    onTestFinished(other.close);
    expect(await openClient(other.connection).client.get('key')).toBeNull();
  });

  test('follows a clock that is faked after it was created', async () => {
    vi.useFakeTimers({ now: 5000 });
    const { client } = openClient();
    await client.set('key', 1, 'EX', 60);
    const popped = vi.fn();
    void openClient().client.blpop('list', 60).then(popped);
    await vi.advanceTimersByTimeAsync(59_999);
    expect([await client.exists('key'), popped.mock.calls]).toEqual([1, []]);
    await vi.advanceTimersByTimeAsync(2);
    expect([await client.exists('key'), popped.mock.calls]).toEqual([0, [[null]]]);
    expect(await client.time()).toEqual(['65', '1000']);
  });

  test('refuses connections while stopped, and keeps its data', async () => {
    vi.useFakeTimers();
    const { client, errors } = openClient();
    await client.multi().set('kept', 1).set('brief', 1, 'PX', 500).exec();
    redis.stop();
    const reply = client.mget('kept', 'brief');
    await vi.advanceTimersByTimeAsync(1000);
    expect(new Set(errors)).toEqual(new Set(['ECONNREFUSED']));
    void redis.start();
    await vi.advanceTimersByTimeAsync(5000);
    expect(await reply).toEqual(['1', null]);
  });

  test('closes without leaving a timer, and stays closed', async () => {
    vi.useFakeTimers();
    const { client } = openClient({ ...redis.connection, retryStrategy: null });
    await client.ping();
    const blocked = client.blpop('list', 60);
    await vi.advanceTimersByTimeAsync(0);
    await Promise.all([redis.close(), redis.close(), expect(blocked).rejects.toThrow('Connection is closed')]);
    expect(vi.getTimerCount()).toBe(0);
    expect(() => redis.start()).toThrow('has been closed');
    await expect(redis.listen()).rejects.toThrow('has been closed');
  });

  test('serves the same data at a URL, which stops and starts too', async () => {
    const url = await redis.listen();
    expect([url, await redis.listen()]).toEqual([expect.stringMatching(/^redis:\/\/127\.0\.0\.1:\d+$/), url]);
    await openClient().client.set('key', 'shared');
    const { client } = openClient(url);
    expect(await client.get('key')).toBe('shared');
    const tryPort = () => once(connect(Number(new URL(url).port), '127.0.0.1').unref(), 'connect');

    redis.stop();
    await expect(tryPort()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    await Promise.all([redis.start(), redis.start()]);
    expect(await client.get('key')).toBe('shared');
    redis.stop();
    void redis.start();
    await redis.close();
    await expect(tryPort()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });

  test('lets timers fire during an endless loop of commands', async () => {
    const { client } = openClient();
    setTimeout(() => void client.set('done', 1), 5);
    let replies = 0;
    while (!(await client.exists('done'))) replies += 1;
    expect(replies).toBeGreaterThan(0);
  });

  test('accepts a password, publishes messages and quits', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const { client, errors } = openClient({ ...redis.connection, password: 'secret' });
    await client.subscribe('news');
    const message = once(client, 'message');
    await openClient().client.publish('news', 'hello');
    expect(await message).toEqual(['news', 'hello']);
    await Promise.all([client.quit(), once(client, 'end')]);
    expect(errors).toEqual([]);
  });

  test.each([true, false])('resolves quit() before the connection ends (fake timers: %s)', async (isFake) => {
    if (isFake) vi.useFakeTimers();
    const { client } = openClient();
    await client.ping();
    await client.quit();
    expect(client.status).toBe('ready');
    await once(client, 'end');
  });

  test('names the cause when a URL from listen() is used under fake timers', async () => {
    const url = await redis.listen();
    vi.useFakeTimers();
    await expect(openClient(url).client.set('key', 1)).rejects.toThrow('Call redis.intercept(url)');
    expect(await openClient().client.exists('key')).toBe(0);
  });

  test.each([
    [['CONFIG', 'SET', 'notify-keyspace-events', 'Ex']],
    [['GEOADD', 'places', 1, 2, 'here']],
    [['CLIENT', 'PAUSE', 1]],
    [['EVAL', "redis.call('PFADD', 'k')", 0]],
  ])('says that the simulator lacks %j', async (words) => {
    await expect(openClient().client.call(...words)).rejects.toThrow('does not support this command');
  });
});

test('names the setting if nextTick is faked, before or after it was created', () => {
  // Vitest's child processes cannot fake it, so this leaves the mark that Jest's fake has.
  process.nextTick.clock = {};
  onTestFinished(() => delete process.nextTick.clock);
  expect(createRedis).toThrow("doNotFake: ['nextTick']");
  expect(createRedis).toThrow('sinon.useFakeTimers');
  expect(() => new Redis5(redis.connection)).toThrow("doNotFake: ['nextTick']");
});

test('refuses to listen under fake timers', async () => {
  vi.useFakeTimers();
  await expect(redis.listen()).rejects.toThrow('needs real timers');
});

test('connects without waiting for any real input or output', async () => {
  vi.useFakeTimers();
  const client = new Redis5(redis.connection);
  await client.ping();
  // ioredis 5 would read its package.json in order to send these.
  expect(await client.client('INFO')).toContain('lib-name= lib-ver=');
  client.disconnect();
});

test.each(['bullmq-4', 'bullmq-5', 'bullmq'])('a worker of %s carries on after an outage', async (version) => {
  const { Queue, Worker } = await import(version);
  vi.useFakeTimers();
  const { connection } = redis;
  const handler = vi.fn();
  const queue = new Queue('mail', { connection }).on('error', () => {});
  const worker = new Worker('mail', handler, { connection }).on('error', () => {});
  await queue.add('reminder', {}, { delay: 10_000 });
  redis.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(handler).not.toHaveBeenCalled();
  void redis.start();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(handler).toHaveBeenCalledOnce();
  const closing = Promise.all([worker.close(), queue.close()]);
  await vi.advanceTimersByTimeAsync(5000);
  await closing;
});

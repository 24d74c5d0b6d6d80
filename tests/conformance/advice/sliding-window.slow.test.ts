/** The rate limiter of R4.05.3, exactly as a reader copies it, on a server that already holds data. */
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const KEY = 'limit:ann';
const admit = loadRecipe('sliding-window');

let app: LivedInQueue, clients: Redis[];
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  clients = Array.from({ length: 20 }, () => new Redis(app.server.socketPath));
});
beforeEach(() => app.reset());
afterEach(() => vi.restoreAllMocks());
afterAll(async () => {
  await Promise.all(clients.map((client) => client.quit()));
  await app.stop();
});

/** Sends requests from every client at the same time, and counts those that are accepted. */
async function burst(count: number, limit: number, seconds = 60, key = KEY): Promise<number> {
  const requests = Array.from({ length: count }, (_, n) => admit(clients[n % clients.length], key, limit, seconds));
  return (await Promise.all(requests)).filter(Boolean).length;
}

const readEntries = () => app.redis.zrange(KEY, 0, -1, 'WITHSCORES');
const readKey = async () => [await readEntries(), await app.redis.pexpiretime(KEY)];
const readTimes = async () => (await readEntries()).filter((_, index) => index % 2 === 1).map(Number);

test.each([0, 1, 3, 500])('accepts exactly %i of 2,000 concurrent requests', async (limit) => {
  expect(await burst(2000, limit)).toBe(limit);
  expect(await app.redis.zcard(KEY)).toBe(limit);
});

test('counts requests in the same millisecond separately', async () => {
  await burst(1000, 1000);
  const times = await readTimes();
  expect(times).toHaveLength(1000);
  expect(new Set(times).size).toBeLessThan(1000);
});

test('touches only its own key, and limits each key separately', async () => {
  expect(await app.changesFrom(() => burst(10, 3))).toEqual({ [KEY]: 'new → stored' });
  expect(await burst(10, 3, 60, 'limit:bob')).toBe(3);
});

test('a rejected request changes neither the set nor its expiry', async () => {
  await burst(3, 3);
  const before = await readKey();
  await sleep(5);
  expect(await burst(50, 3)).toBe(0);
  expect(await readKey()).toEqual(before);
});

test('frees one place for each request that has left the window', async () => {
  const now = Date.now();
  await app.redis.zadd(KEY, now - 61_000, 'a', now - 60_001, 'b', now - 30_000, 'c');
  expect(await burst(10, 3)).toBe(2);
});

test('a client that keeps trying gets in again, but never exceeds the limit in any window', async () => {
  const accepted = new Map<string, number>();
  while (accepted.size < 9) {
    await burst(20, 3, 0.3);
    const entries = await readEntries();
    for (let n = 0; n < entries.length; n += 2) accepted.set(entries[n], Number(entries[n + 1]));
  }
  const times = [...accepted.values()].toSorted((a, b) => a - b);
  expect(Math.min(...times.slice(3).map((time, n) => time - times[n]))).toBeGreaterThanOrEqual(300);
});

test('ignores the client’s clock', async () => {
  await burst(3, 3);
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
  expect(await burst(3, 3)).toBe(0);
});

test('the key expires after one window, even a fractional one', async () => {
  await burst(1, 3, 100 / 3);
  expect(await app.redis.pttl(KEY)).toSatisfy((ms) => ms > 20_000 && ms <= 33_334);
});

test.each([
  [undefined, 60],
  [3, undefined],
  [3, '1m'],
])('a limit of %j in %j seconds is an error and stores nothing', async (limit, seconds) => {
  await expect(admit(app.redis, KEY, limit, seconds)).rejects.toThrow(/script/);
  expect(await app.redis.exists(KEY)).toBe(0);
});

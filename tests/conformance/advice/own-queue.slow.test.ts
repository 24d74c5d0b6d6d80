/** What the notes for people with their own sorted-set queue claim, on a real server whose queue already holds jobs. */
import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { SCRIPT } from '#course/figures/claim-race/race.ts';
import { RealRedis } from '../../helpers/real-redis.ts';

const NOW = 1_790_000_000_900;
const SECONDS = Math.floor(NOW / 1000);

let server, worker, producer;
beforeAll(async () => {
  server = await RealRedis.start();
  [worker, producer] = [new Redis(server.socketPath), new Redis(server.socketPath)];
});
beforeEach(async () => {
  await worker.flushall();
  await worker.zadd('jobs', SECONDS - 60, 'overdue', SECONDS + 3600, 'later');
});
afterAll(async () => {
  await Promise.all([worker.quit(), producer.quit()]);
  await server.stop();
});

const listDue = (bound) => worker.zrangebyscore('jobs', '-inf', bound);

test.each([
  ['nanoseconds', '1790000000000000001', '1790000000000000101', ['invoice', 'welcome']],
  ['microseconds', '1790000000000001', '1790000000000002', ['welcome', 'invoice']],
])('orders neighbouring times in %s, %s and %s, as %j', async (_, first, second, order) => {
  await worker.zadd('times', first, 'welcome', second, 'invoice');
  expect(await worker.zrange('times', 0, -1)).toEqual(order);
});

test.each(['a producer', 'the same connection'])('aborts a watched claim when %s adds another job', async (who) => {
  await worker.watch('jobs');
  await (who === 'a producer' ? producer : worker).zadd('jobs', SECONDS + 60, 'other');
  expect(await worker.multi().zrem('jobs', 'overdue').exec()).toBeNull();
  expect(await listDue(SECONDS)).toEqual(['overdue']);
});

test('lets exactly one ZREM claim a job although another job has been added', async () => {
  const [job] = await listDue(SECONDS);
  await producer.zadd('jobs', SECONDS + 60, 'other');
  const replies = await Promise.all([worker.zrem('jobs', job), producer.zrem('jobs', job)]);
  expect(replies.toSorted()).toEqual([0, 1]);
});

test('makes every old job due when the bound switches to milliseconds', async () => {
  expect(await listDue(NOW)).toEqual(['overdue', 'later']);
});

test('fires early if a due time is rounded down, but not if it is rounded up', async () => {
  const due = (NOW + 5000) / 1000;
  await worker.zadd('jobs', Math.floor(due), 'down', Math.ceil(due), 'up');
  expect(await listDue(due - 0.5)).toEqual(['overdue', 'down']);
  expect(await listDue(due + 1)).toEqual(['overdue', 'down', 'up']);
});

test('keeps equal payloads apart once each has an id, and adds no copy when one is resent', async () => {
  const payload = { to: 'ann' };
  const plain = JSON.stringify(payload);
  const [first, second] = [1, 2].map(() => JSON.stringify({ ...payload, jobId: crypto.randomUUID() }));
  for (const [score, member] of [plain, plain, first, second, second].entries())
    await producer.zadd('jobs', score, member);
  expect(await listDue(SECONDS)).toEqual([plain, first, second, 'overdue']);
});

test('adds a resent member again if a worker has claimed it in the meantime', async () => {
  const member = JSON.stringify({ jobId: 'a' });
  const send = () => producer.zadd('jobs', SECONDS, member);
  expect([await send(), await send()]).toEqual([1, 0]);
  await worker.zrem('jobs', member);
  expect(await send()).toBe(1);
});

/** A time in nanoseconds, as a member’s prefix. */
const pad = (ms) => `${ms}000000`.padStart(20, '0');

test('finds due jobs by their padded prefix, but not by score, once every score is the same', async () => {
  const [old, due, tomorrow] = [`${pad(999)}:old`, `${pad(NOW - 1)}:due`, `${pad(NOW + 86_400_000)}:tomorrow`];
  await worker.zadd('padded', 0, tomorrow, 0, due, 0, old);
  expect(await worker.zrangebyscore('padded', '-inf', NOW)).toContain(tomorrow);
  expect(await worker.zrange('padded', '-', `(${pad(NOW)}`, 'BYLEX')).toEqual([old, due]);

  await worker.zadd('padded', 0, `${pad(NOW + 1000)}:due`);
  expect(await worker.zrange('padded', '-', `(${pad(NOW)}`, 'BYLEX')).toContain(due);
  await worker.zrem('padded', due);
  expect(await worker.zrange('padded', '-', `(${pad(NOW)}`, 'BYLEX')).toEqual([old]);
});

test.each([
  ['revives a claimed job if it ignores the reply to ZREM', () => true, ['claimed', 'queued']],
  ['moves only the queued job if it requires ZREM to return 1', (reply) => reply === 1, ['queued']],
])('rescheduling %s', async (_, shouldAdd, names) => {
  await producer.zadd('padded', 0, `${pad(NOW)}:claimed`, 0, `${pad(NOW)}:queued`);
  await worker.zrem('padded', `${pad(NOW)}:claimed`);
  for (const name of ['claimed', 'queued']) {
    const reply = await producer.zrem('padded', `${pad(NOW)}:${name}`);
    if (shouldAdd(reply)) await producer.zadd('padded', 0, `${pad(NOW + 1000)}:${name}`);
  }
  expect(await worker.zrange('padded', 0, -1)).toEqual(names.map((name) => `${pad(NOW + 1000)}:${name}`));
});

test('leaves a rescheduled and cancelled job due in the old key until it is removed there too', async () => {
  await worker.zadd('jobs:new', NOW + 60_000, 'overdue');
  await worker.zrem('jobs:new', 'overdue');
  expect(await listDue(SECONDS)).toEqual(['overdue']);
  await worker.zrem('jobs', 'overdue');
  expect(await listDue('+inf')).toEqual(['later']);
});

test.each([4, 1000])('searches %i members by prefix with a second set or ZSCAN, but not in place', async (size) => {
  const members = Array.from({ length: size }, (_, at) => `${at % 3 === 0 ? 'mail' : 'chat'}:${at}`).concat(
    'mail:émile',
    'mail:李',
  );
  const expected = members.filter((member) => member.startsWith('mail:')).toSorted();
  await worker.zadd('timers', ...members.flatMap((member, at) => [NOW + at, member]));
  await worker.zadd('names', ...members.flatMap((member) => [0, member]));
  expect(await worker.zrangebylex('names', '[mail:', '(mail;')).toEqual(expected);
  const scanned = (await worker.zscanStream('timers', { match: 'mail:*' }).toArray()).flat();
  expect([...new Set(scanned.filter((_, at) => at % 2 === 0))].toSorted()).toEqual(expected);

  expect((await worker.zrangebylex('timers', '[mail:', '(mail;')).toSorted()).not.toEqual(expected);
  expect(await worker.zremrangebylex('timers', '[mail:', '(mail;')).not.toBe(expected.length);
});

test('ZREM claims a job that was postponed after the read, whereas the script leaves it for its new time', async () => {
  const postpone = () => producer.zadd('jobs', SECONDS + 7200, 'overdue');
  const [job] = await listDue(SECONDS);
  await postpone();
  expect(await worker.zrem('jobs', job)).toBe(1);

  await postpone();
  expect(await worker.eval(SCRIPT, 1, 'jobs', SECONDS, 10)).toEqual([]);
  expect(await worker.eval(SCRIPT, 1, 'jobs', SECONDS + 7200, 10)).toEqual(['later', 'overdue']);
});

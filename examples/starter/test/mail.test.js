import { createRedis } from '@time-delay-priority/testing';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { connectionOptions } from '../src/connection.js';
import { createHealthCheck } from '../src/health.js';
import { addReminder, createQueue, scheduleDigest } from '../src/producer.js';
import { createWorker } from '../src/worker.js';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const reminder = { id: 42, to: 'ada@example.com' };

// #region setup
let redis, queue, worker, sendEmail;
const tick = (ms) => vi.advanceTimersByTimeAsync(ms);

beforeEach(() => {
  vi.useFakeTimers({
    now: new Date('2026-03-28T08:00Z'),
    // Web frameworks need the real setImmediate.
    toFake: [
      'Date',
      'Temporal',
      'performance',
      'hrtime',
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
    ],
  });
  redis = createRedis();
  sendEmail = vi.fn();
  queue = createQueue(redis.connection);
  worker = createWorker(redis.connection, sendEmail);
});

// Close the clients first, or they keep reconnecting.
afterEach(async () => {
  const closing = Promise.all([worker.close(), queue.close()]);
  await tick(5000);
  await closing;
  await redis.close();
  vi.useRealTimers();
});
// #endregion

// #region delay
test('sends a reminder after its delay', async () => {
  await addReminder(queue, { ...reminder, delay: HOUR });

  await tick(HOUR - SECOND);
  expect(sendEmail).not.toHaveBeenCalled();

  await tick(2 * SECOND);
  expect(sendEmail).toHaveBeenCalledOnce();
});
// #endregion

// #region backoff
test('backs off, and gives up after five attempts', async () => {
  sendEmail.mockRejectedValue(new Error('The provider is down'));
  const job = await addReminder(queue, reminder);

  // With jitter, the first retry takes 15 to 30 seconds.
  await tick(14 * SECOND);
  expect(sendEmail).toHaveBeenCalledTimes(1);
  await tick(17 * SECOND);
  expect(sendEmail).toHaveBeenCalledTimes(2);

  await tick(10 * MINUTE);
  expect(sendEmail).toHaveBeenCalledTimes(5);
  const state = await job.getState();
  expect(state).toBe('failed');
});
// #endregion

// #region twice
test('delivers one email when the handler runs twice', async () => {
  const delivered = new Set();
  sendEmail.mockImplementation(({ idempotencyKey }) => {
    delivered.add(idempotencyKey ?? Symbol());
    // The first email is sent, but the reply is lost.
    if (sendEmail.mock.calls.length === 1) throw new Error('Timed out');
  });
  await addReminder(queue, reminder);

  await tick(MINUTE);
  expect(sendEmail).toHaveBeenCalledTimes(2);
  expect(delivered.size).toBe(1);
});
// #endregion

// #region crash
test('recovers a job after its worker dies', async () => {
  sendEmail.mockReturnValueOnce(new Promise(() => {}));
  const job = await addReminder(queue, reminder);
  await tick(SECOND);

  await worker.close(true);
  worker = createWorker(redis.connection, sendEmail);
  await tick(20 * SECOND);
  const before = await job.getState();
  expect(before).toBe('active');

  await tick(2 * MINUTE);
  expect(sendEmail).toHaveBeenCalledTimes(2);
  const after = await job.getState();
  expect(after).toBe('completed');
});
// #endregion

// #region month
test('sends a reminder a month later', async () => {
  await addReminder(queue, { ...reminder, delay: 30 * DAY });

  await redis.advance(30 * DAY - SECOND);
  expect(sendEmail).not.toHaveBeenCalled();

  await redis.advance(2 * SECOND);
  expect(sendEmail).toHaveBeenCalledOnce();
});
// #endregion

// #region schedule
test('sends the digest at 09:00 when the clocks change', async () => {
  const times = [];
  sendEmail.mockImplementation(() => times.push(new Date().toJSON()));
  await scheduleDigest(queue, 'team@example.com');

  // London moves from UTC to UTC+1 between these two runs.
  await redis.advance(DAY + HOUR);
  const minutes = times.map((time) => time.slice(0, 16));
  expect(minutes).toEqual(['2026-03-28T09:00', '2026-03-29T08:00']);
});
// #endregion

test('ignores a reminder that is added twice', async () => {
  await addReminder(queue, reminder);
  await tick(MINUTE);
  await addReminder(queue, reminder);
  await tick(MINUTE);
  expect(sendEmail).toHaveBeenCalledOnce();
});

test('deletes completed jobs after a day', async () => {
  await addReminder(queue, reminder);
  await redis.advance(DAY + SECOND);
  await addReminder(queue, { ...reminder, id: 43 });
  await tick(SECOND);
  const kept = await queue.getCompleted();
  expect(kept.map(({ id }) => id)).toEqual(['reminder-43']);
});

test('refuses reminders while Redis is down, and then carries on', async () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {});
  const producer = createQueue(connectionOptions(redis.connection).producer);
  await addReminder(producer, { ...reminder, delay: 10 * SECOND });

  redis.stop();
  await tick(20 * SECOND);
  await expect(
    addReminder(producer, { ...reminder, id: 43 }),
  ).rejects.toThrow();
  expect(sendEmail).not.toHaveBeenCalled();

  redis.start();
  await tick(MINUTE);
  expect(sendEmail).toHaveBeenCalledOnce();
  await producer.close();
  log.mockRestore();
});

test('reports a job that has waited too long', async () => {
  const client = new Redis(redis.connection);
  const checkHealth = createHealthCheck(queue, client, 5);
  await worker.close();
  await addReminder(queue, reminder);
  expect(await checkHealth()).toEqual([]);

  await redis.advance(6 * MINUTE);
  expect(await checkHealth()).toEqual(['no priority: 6 min late']);
  client.disconnect();
});

test('reports a lost digest until it is scheduled again', async () => {
  const client = new Redis(redis.connection);
  const checkHealth = createHealthCheck(queue, client, 5);
  await scheduleDigest(queue, 'team@example.com');
  await client.flushall();
  expect(await checkHealth()).toEqual(['digest: not scheduled']);

  await scheduleDigest(queue, 'team@example.com');
  expect(await checkHealth()).toEqual([]);
  client.disconnect();
});

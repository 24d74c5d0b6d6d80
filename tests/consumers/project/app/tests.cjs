/** The tests of digest.cjs, which Vitest and Jest share. */
const timers = require('node:timers/promises');
const { Redis } = require('ioredis');

const DAY = 86_400_000;

module.exports = ({ test, expect, beforeEach, afterAll, advanceTimers }, redis) => {
  const app = require('./digest.cjs');
  const admin = new Redis(redis.connection);

  beforeEach(async () => {
    app.sent.length = 0;
    await admin.flushall();
  });
  afterAll(async () => {
    await Promise.all([app.close(), admin.quit(), redis.advance(5000)]);
    await redis.close();
  });

  test('runs a delayed job on time when the runner advances its timers', async () => {
    const due = new Date(Date.now() + 1000).toJSON();
    await Promise.all([app.remind(1000), advanceTimers(2000)]);
    expect(app.sent).toEqual([due]);
  });

  test('puts Node’s own timers on the fake clock, and leaves immediates real', async () => {
    const start = Date.now();
    const signal = AbortSignal.timeout(10_000);
    const ended = timers
      .setTimeout(DAY, null, { signal })
      .catch(() => timers.setTimeout(10_000))
      .then(() => Date.now() - start);
    await new Promise((resolve) => setImmediate(() => queueMicrotask(resolve)));
    await redis.advance(60_000);
    expect(await ended).toBe(20_000);
  });

  test('sends a digest every day for a month', async () => {
    await app.schedule();
    await redis.advance(30 * DAY);
    expect(app.sent.map((time) => time.slice(11))).toEqual(Array.from({ length: 30 }, () => '09:00:00.000Z'));
  });

  test('starts the next test with an empty server', async () => {
    await redis.advance(2 * DAY);
    expect(app.sent).toEqual([]);
  });
};

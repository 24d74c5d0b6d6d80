const { createRedis } = require('@time-delay-priority/testing');
const bullmq = require('bullmq');
const { Redis } = require('ioredis');
const { NAMES, runScenario } = require('./scenarios.cjs');

afterEach(() => jest.useRealTimers());

test.each(Array.from({ length: process.env.REPEATS ?? 1 }, () => NAMES).flat())('%s', async (name) => {
  jest.useFakeTimers({ doNotFake: ['nextTick'] });
  await runScenario(name, { bullmq, Redis, ...createRedis(), wait: jest.advanceTimersByTimeAsync });
});

test('has working timers after it returns to the real clock', async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick'] });
  await createRedis().close();
  jest.useRealTimers();
  const cancelled = jest.fn();
  clearTimeout(setTimeout(cancelled, 0));
  await new Promise((resolve) => setTimeout(() => setImmediate(resolve), 5));
  expect(cancelled).not.toHaveBeenCalled();
});

test.each([{}, { legacyFakeTimers: true }])('names the setting that %j lacks', (options) => {
  jest.useFakeTimers(options);
  expect(createRedis).toThrow("doNotFake: ['nextTick']");
});

const { createRedis } = require('@time-delay-priority/testing');

process.env.REDIS_URL = 'rediss://app:secret@redis.invalid:6380/2';
// A fixed start, because some blocking timeouts are rounded up by a millisecond.
jest.useFakeTimers({
  now: Date.UTC(2030, 0, 1),
  doNotFake: ['nextTick', 'setImmediate', 'clearImmediate', 'queueMicrotask'],
});
const redis = createRedis();
redis.intercept(process.env.REDIS_URL);

require('./app/tests.cjs')({ test, expect, beforeEach, afterAll, advanceTimers: jest.advanceTimersByTimeAsync }, redis);

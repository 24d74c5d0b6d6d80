import { createRedis } from '@time-delay-priority/testing';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import addTests from './app/tests.cjs';

process.env.REDIS_URL = 'redis://:secret@redis.invalid/2';
// A fixed start, because some blocking timeouts are rounded up by a millisecond.
vi.useFakeTimers({
  now: Date.UTC(2030, 0, 1),
  toFake: ['Date', 'Temporal', 'performance', 'hrtime', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
});
const redis = createRedis();
redis.intercept(process.env.REDIS_URL);

addTests({ test, expect, beforeEach, afterAll, advanceTimers: vi.advanceTimersByTimeAsync }, redis);

import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, describe, test, vi } from 'vitest';
import { createRedis } from '#engine/testing/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { NAMES, runScenario } from './scenarios.cjs';

let real: RealRedis;
let databases = 1;
beforeAll(async () => void (real = await RealRedis.start()));
afterAll(() => real.stop());
afterEach(() => void vi.useRealTimers());

function openRedis({ onTestFinished }) {
  const redis = createRedis();
  onTestFinished(redis.close);
  return redis;
}

describe.each(['bullmq-4', 'bullmq-5', 'bullmq'])('%s under fake timers', (version) => {
  test.for(NAMES)('%s', async (name, context) => {
    const bullmq = await import(version);
    vi.useFakeTimers();
    await runScenario(name, { bullmq, Redis, ...openRedis(context), wait: vi.advanceTimersByTimeAsync });
  });
});

// One scenario at a time, because starting several together can block the event loop for longer than their delays.
describe.each(NAMES)('%s', (name) => {
  test.concurrent('under real timers', async (context) =>
    runScenario(name, { bullmq: await import('bullmq'), Redis, ...openRedis(context), wait: sleep }));

  test.concurrent('on real Redis', async () => {
    const connection = { path: real.socketPath, db: ++databases };
    await runScenario(name, { bullmq: await import('bullmq'), Redis, connection, wait: sleep });
  });
});

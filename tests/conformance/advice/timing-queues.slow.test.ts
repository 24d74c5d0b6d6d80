/** The health check, interval schedulers and ageing, tried at several moments. */
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { MINUTE } from '#lib/time.ts';
import { loadFunction, loadRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const START = Date.parse('2030-01-01T00:00Z');
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

function start() {
  const { redis, own } = startOnFakeClock();
  vi.setSystemTime(START);
  const { connection } = redis;
  const queue = own(new Queue('mail', { connection }));
  const work = (handler, options) => own(new Worker('mail', handler, { connection, ...options }));
  return { connection, queue, work };
}

const loadAgedPriority = () =>
  loadFunction(readMarkedExample('ageing-priority'), 'agedPriority', {
    EPOCH: START,
    PENALTY_MINUTES: { urgent: 0, bulk: 30 },
  });

/** Checks every ten seconds for ten minutes, and returns the whole minutes before the first report, if any. */
async function minutesUntilAlert(queue, connection) {
  const client = new Redis(connection);
  onTestFinished(() => client.disconnect());
  const checkHealth = loadRecipe('health-check')(queue, client, 5);
  for (let ms = 10_000; ms <= 10 * MINUTE; ms += 10_000) {
    await tick(10_000);
    if ((await checkHealth()).length > 0) return Math.floor(ms / MINUTE);
  }
  return undefined;
}

describe('the health check, with a five-minute threshold', () => {
  test.each([0, 2])('reports a backlog of priority %i although one job always fails', async (priority) => {
    const { connection, queue, work } = start();
    await queue.add('broken', {}, { priority, attempts: 1000, backoff: 20_000 });
    for (let i = 0; i < 30; i++) await queue.add('email', {}, { priority });
    work(({ name }) => (name === 'broken' ? Promise.reject(new Error('broken')) : sleep(30_000)));
    expect(await minutesUntilAlert(queue, connection)).toBe(5);
  });

  test.each([1, 30, 61, 119])('reports a heartbeat whose worker dies after %i s', async (at) => {
    const { connection, queue, work } = start();
    await queue.upsertJobScheduler('heartbeat', { every: MINUTE });
    const worker = work(() => sleep(2000));
    await tick(at * 1000);
    await worker.close(true);
    expect(await minutesUntilAlert(queue, connection)).toBeOneOf([5, 6]);
  });

  test('misses a backlog whose first job keeps getting a 429', async () => {
    const { connection, queue, work } = start();
    for (let i = 0; i < 30; i++) await queue.add('email', {});
    async function handler() {
      await queue.rateLimit(30_000);
      throw Worker.RateLimitError();
    }
    work(handler, { limiter: { max: 100, duration: 1000 } });
    await tick(500);
    expect(await minutesUntilAlert(queue, connection)).toBeUndefined();
    expect(await queue.getJobCounts('waiting', 'failed')).toMatchObject({ waiting: 30, failed: 0 });
  });

  test('misses a job whose handler hangs', async () => {
    const { connection, queue, work } = start();
    await queue.add('email', {});
    work(() => new Promise(() => {}));
    expect(await minutesUntilAlert(queue, connection)).toBeUndefined();
    expect(await queue.getActiveCount()).toBe(1);
  });
});

/** Adds an export every minute for 25 minutes, and returns how many minutes the check says the oldest job has waited. */
async function reportedAge(priorityOf) {
  const { connection, queue, work } = start();
  const client = new Redis(connection);
  onTestFinished(() => client.disconnect());
  const add = (tier) => queue.add(tier, {}, { priority: priorityOf(tier) });
  await add('urgent');
  const first = await add('bulk');
  work(() => sleep(MINUTE));
  for (let minute = 0; minute < 25; minute++) {
    await add('urgent');
    await add('bulk');
    await tick(MINUTE);
  }
  await add('urgent');
  await tick(1000);
  expect(await first.getState()).toBe('prioritized');
  await add('urgent');
  const problems = await loadRecipe('health-check')(queue, client, 0)();
  return Math.max(...problems.map((problem) => Number(/(\d+) min late/.exec(problem)[1])));
}

describe('the age that the health check reports while urgent jobs keep the worker busy', () => {
  test('is right with plain priorities', async () => {
    expect(await reportedAge((tier) => (tier === 'urgent' ? 1 : 2))).toBe(25);
  });

  test('is too low with ageing', async () => {
    expect(ADVICE_TEXT.get('lesson production/monitoring')).toContain('too low by as much as the longest penalty');
    expect(ADVICE_TEXT.get('lesson production/starvation')).toContain('#when-the-reported-age-is-wrong');
    expect(await reportedAge(loadAgedPriority())).toBe(10);
  });
});

test.each([30_000, 59_999, 60_000, 61_000, 121_000, 600_000])(
  'an upsert after %i ms keeps the pending run of a scheduler that uses every',
  async (at) => {
    const { queue, work } = start();
    const ids = [];
    const handler = async ({ id }) => void ids.push(id);
    await queue.upsertJobScheduler('sync', { every: MINUTE });
    const worker = work(handler);
    await tick(1000);
    await worker.close(true);
    await tick(at - 1000);
    await queue.upsertJobScheduler('sync', { every: MINUTE });
    work(handler);
    await tick(MINUTE);
    expect(ids.slice(0, 2)).toEqual([`repeat:sync:${START}`, `repeat:sync:${START + MINUTE}`]);
  },
);

test.each([0, 30_000, 59_999])(
  'a job that is added %i ms into a minute is overtaken 29 minutes later, but not 30 minutes later',
  async (at) => {
    const { queue, work } = start();
    const agedPriority = loadAgedPriority();
    const add = (name, tier) => queue.add(name, {}, { priority: agedPriority(tier) });
    await tick(at);
    await add('export', 'bulk');
    await tick(29 * MINUTE);
    await add('early', 'urgent');
    await tick(MINUTE);
    await add('late', 'urgent');
    const names = [];
    work(async ({ name }) => void names.push(name));
    await tick(1000);
    expect(names).toEqual(['early', 'export', 'late']);
  },
);

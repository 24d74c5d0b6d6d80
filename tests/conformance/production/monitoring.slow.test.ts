import { runSource } from '#engine/runtime/testing/run-source.ts';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { once } from 'node:events';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { RealRedis } from '../../helpers/real-redis.ts';
import { readRecipe } from '../../helpers/recipe.ts';

/** Runs code in the lab, after the recipes of both checks. Returns the values that it reports. */
async function observe(source: string): Promise<unknown[]> {
  const { printed, errors } = await runSource(
    `${readRecipe('health-check')}
    ${readRecipe('oldest-job')}
    import { FlowProducer, Queue, Worker } from 'bullmq';
    import { Redis } from 'ioredis';
    const queue = new Queue('mail', { connection: {} });
    const checkHealth = createHealthCheck(queue, new Redis(), 1);
    const MINUTE = 60_000;
    const sleep = (minutes) => new Promise((resolve) => setTimeout(resolve, minutes * MINUTE));
    const work = (handler = async () => {}, options) => new Worker(queue.name, handler, { connection: {}, ...options });
    const fail = async () => { throw new Error('down'); };
    const report = (value) => console.log(JSON.stringify(value));
    const check = async () => report(await checkHealth());
    ${source}
    process.exit();`,
    { duration: 3_600_000 },
  );
  expect(errors).toEqual([]);
  return printed.map((line) => JSON.parse(line));
}

describe('the short check', () => {
  test('reports the age of the oldest job in wait, even if the queue is paused', async () => {
    expect(
      await observe(`
      const age = async () => report(Math.round(await minutesWaiting(queue)));
      await age();
      await queue.add('old', {});
      await sleep(2);
      await queue.add('new', {});
      await age();
      await queue.pause();
      await age();`),
    ).toEqual([0, 2, 2]);
  });

  test('misses prioritized and overdue jobs, and counts the delay of a promoted job', async () => {
    expect(
      await observe(`
      await queue.add('a', {}, { priority: 1 });
      const delayed = await queue.add('b', {}, { delay: MINUTE });
      await sleep(3);
      report(await minutesWaiting(queue));
      await delayed.promote();
      report(Math.round(await minutesWaiting(queue)));`),
    ).toEqual([0, 3]);
  });
});

describe('the health check', () => {
  test('finds the oldest job of every priority', async () => {
    expect(
      await observe(`
      for (const priority of [0, 2, 3, 2_097_151]) await queue.add('old', {}, { priority });
      await sleep(2);
      for (const priority of [0, 1, 2, 3]) await queue.add('new', {}, { priority });
      await check();`),
    ).toEqual([['no priority', 'priority 2097151', 'priority 3', 'priority 2'].map((name) => `${name}: 2 min late`)]);
  });

  test.each([
    ['promoted when due', `await queue.add('a', {}, { delay: 5 * MINUTE });`],
    ['promoted early', `await queue.add('a', {}, { delay: 50 * MINUTE });`],
    ['from a scheduler', `await queue.upsertJobScheduler('a', { pattern: '5 * * * *' });`],
    ['retried', `await queue.add('a', {}, { attempts: 2, backoff: 5 * MINUTE });`],
  ])('ignores the earlier delay of a job that is %s', async (_, add) => {
    expect(
      await observe(`${add}
      const worker = work(fail);
      await sleep(0.1);
      await worker.close();
      await sleep(5);
      await queue.promoteJobs();
      const [job] = await queue.getWaiting();
      report(Math.floor((Date.now() - job.timestamp) / MINUTE));
      await check();
      await sleep(2);
      await check();`),
    ).toEqual([5, [], ['no priority: 2 min late']]);
  });

  test.each([
    ['busy', 'work(() => sleep(9))'],
    ['rate-limited', 'work(undefined, { limiter: { max: 1, duration: 9 * MINUTE } })'],
  ])('reports a due job while the worker is %s', async (_, start) => {
    expect(
      await observe(`${start};
      await queue.add('a', {});
      await queue.add('b', {}, { delay: 1000 });
      await sleep(2.2);
      await check();`),
    ).toEqual([[expect.stringContaining('2 min late')]]);
  });

  test('needs a heartbeat to notice that an empty queue has no worker', async () => {
    expect(
      await observe(`
      await check();
      await queue.upsertJobScheduler('heartbeat', { every: MINUTE });
      const worker = work();
      await sleep(2.5);
      await check();
      await worker.close();
      await sleep(3);
      await check();`),
    ).toEqual([[], [], ['delayed: 2 min late']]);
  });

  test('misses failed jobs and jobs behind a lifo job', async () => {
    expect(
      await observe(`
      const worker = work(fail);
      await queue.add('a', {});
      await sleep(0.1);
      await worker.close();
      await queue.add('old', {});
      await sleep(2);
      await queue.add('new', {}, { lifo: true });
      report(await queue.getFailedCount());
      await check();`),
    ).toEqual([1, []]);
  });

  test('counts time added by changeDelay and time spent waiting for children', async () => {
    expect(
      await observe(`
      const job = await queue.add('a', {}, { delay: 1000, priority: 1 });
      await job.changeDelay(2 * MINUTE);
      const children = [{ name: 'child', queueName: 'other' }];
      await new FlowProducer({ connection: {} }).add({ name: 'parent', queueName: queue.name, children });
      new Worker('other', () => sleep(2), { connection: {} });
      await sleep(2.1);
      await job.promote();
      await check();`),
    ).toEqual([['no priority: 2 min late', 'priority 1: 2 min late']]);
  });
});

test('a failed obliterate pauses the queue, and only queue.resume() restarts it', async () => {
  expect(
    await observe(`
    const first = work(() => sleep(0.2));
    await queue.add('a', {});
    await sleep(0.1);
    await queue.obliterate().catch((error) => report(error.message));
    await first.close();
    const job = await queue.add('b', {});
    await work().resume();
    await sleep(2);
    await check();
    await queue.resume();
    await sleep(0.1);
    report(await job.getState());`),
  ).toEqual(['Cannot obliterate queue with active jobs', ['paused', 'no priority: 2 min late'], 'completed']);
});

test.each([
  [0, 50],
  [1000, 1],
])('with a backoff of %i ms, a failing job makes %i attempts in 0.6 s', async (backoff, attempts) => {
  expect(
    await observe(`
    const { id } = await queue.add('a', {}, { attempts: 50, backoff: ${backoff} });
    work(fail);
    await sleep(0.01);
    report((await queue.getJob(id)).attemptsMade);`),
  ).toEqual([attempts]);
});

describe('on a real server', () => {
  let real: RealRedis, queue: Queue;
  beforeEach(async () => {
    real = await RealRedis.start(null, '--slowlog-max-len', '100000');
    queue = new Queue('mail', real.queueOptions);
    await queue.waitUntilReady();
  });
  afterEach(async () => {
    await queue.close();
    await real.stop();
  });
  const fill = (length: number) => queue.addBulk(Array.from({ length }, () => ({ name: 'a', data: {} })));

  test('the default thresholds are 5 s for BUSY and 10 ms for the slow log', async () => {
    expect(await real.call('CONFIG', 'GET', 'busy-reply-threshold')).toContain('5000');
    expect(await real.call('CONFIG', 'GET', 'slowlog-log-slower-than')).toContain('10000');
  });

  test('clean deletes one batch, and drain deletes the rest in one script that the slow log shows', async () => {
    await fill(2500);
    expect(await queue.clean(0, 1000, 'wait')).toHaveLength(1000);
    await real.call('CONFIG', 'SET', 'slowlog-log-slower-than', '0');
    await real.call('SLOWLOG', 'RESET');
    await real.call('CONFIG', 'RESETSTAT');
    await queue.drain();
    const log = (await real.call('SLOWLOG', 'GET', '-1')) as [number, number, number, string[]][];
    const scripts = log.map((entry) => entry[3]).filter(([name]) => /^eval/i.test(name!));
    expect(scripts).toEqual([expect.arrayContaining(['emq:mail:wait'])]);
    expect(await real.call('INFO', 'commandstats')).toContain('cmdstat_eval:calls=1,');
    expect(await queue.clean(0, 1000, 'wait')).toEqual([]);
  });

  test('a new removeOnComplete count deletes the whole surplus when one job completes', async () => {
    await real.pipeline(Array.from({ length: 5000 }, (_, i) => ['ZADD', 'emq:mail:completed', '1', `old-${i}`]));
    await queue.add('a', {}, { removeOnComplete: 100 });
    const worker = new Worker('mail', async () => {}, real.queueOptions);
    await once(worker, 'completed');
    await worker.close();
    expect(await queue.getCompletedCount()).toBe(100);
  });
});

test('a long script makes add() fail with BUSY, and cannot be killed once it has written', async () => {
  const real = await RealRedis.start(null, '--busy-reply-threshold', '10');
  const [blocker, redis] = [0, 1].map(() =>
    new Redis(real.socketPath, { retryStrategy: () => null }).on('error', () => {}),
  );
  const queue = new Queue('mail', { connection: redis }).on('error', () => {});
  onTestFinished(async () => {
    await redis.shutdown('NOSAVE').catch(() => {});
    await queue.close();
    await real.stop();
  });
  await queue.add('a', {});
  blocker.eval("redis.call('SET', 'written', 1) while true do end", 0).catch(() => {});
  await expect.poll(() => redis.ping().catch(String), { timeout: 30_000 }).toContain('BUSY');
  await expect(queue.add('b', {})).rejects.toThrow(/^BUSY \w+ is busy running a script/);
  await expect(redis.script('KILL')).rejects.toThrow(/^UNKILLABLE/);
});

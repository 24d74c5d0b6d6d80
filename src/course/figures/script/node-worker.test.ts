/** Checks the field notes against BullMQ's own client and worker on a real server. */
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** Runs a test with a fresh queue. */
async function withQueue(name: string, act: (queue: Queue) => Promise<void>): Promise<void> {
  const queue = new Queue(name, real.queueOptions);
  try {
    await act(queue);
  } finally {
    await queue.close();
  }
}

test('a job that is in no list is added again only once its hash is removed, or under another id', async () => {
  await withQueue('lost', async (queue) => {
    await queue.add('send', { n: 1 }, { jobId: 'yours' });
    await real.call('DEL', 'emq:lost:wait');
    expect(await queue.getJobState('yours')).toBe('unknown');

    await queue.add('send', { n: 2 }, { jobId: 'yours' });
    expect(await queue.getJobState('yours')).toBe('unknown');
    expect(await real.call('EXISTS', 'emq:lost:wait')).toBe(0);
    expect((await queue.getJob('yours'))!.data).toEqual({ n: 1 });

    await queue.add('send', { n: 2 }, { jobId: 'yours-again' });
    expect(await queue.getJobState('yours-again')).toBe('waiting');

    await (await queue.getJob('yours'))!.remove();
    await queue.add('send', { n: 1 }, { jobId: 'yours' });
    expect(await queue.getJobState('yours')).toBe('waiting');
  });
});

test('a job whose hash is gone is run by the Node worker, without name and data, and ends as completed', async () => {
  await withQueue('gone', async (queue) => {
    await queue.add('send', { to: 'ada' }, { jobId: 'yours' });
    await real.call('DEL', 'emq:gone:yours');
    const seen = Promise.withResolvers<Record<'id' | 'name' | 'data', unknown>>();
    const ended = Promise.withResolvers<string>();
    const worker = new Worker(
      'gone',
      async ({ id, name, data }) => {
        seen.resolve({ id, name, data });
        return 'sent';
      },
      real.queueOptions,
    );
    worker.on('completed', () => ended.resolve('completed'));
    worker.on('failed', () => ended.resolve('failed'));
    const { id, name, data } = await seen.promise;
    expect({ id, data }).toEqual({ id: 'yours', data: {} });
    expect(name ?? null).toBeNull();
    expect(await ended.promise).toBe('completed');
    expect(await queue.getJobState('yours')).toBe('completed');
    await worker.close();
  });
});

test('after changeDelay only the score says when a job will run: its timestamp is still that of the add', async () => {
  await withQueue('when', async (queue) => {
    const added = Date.now() - 30_000;
    const job = await queue.add('send', {}, { jobId: 'yours', delay: 60_000, timestamp: added });
    const now = Date.now();
    await job.changeDelay(3_600_000);
    const { timestamp, delay } = (await queue.getJob('yours'))!;
    expect({ timestamp, delay }).toEqual({ timestamp: added, delay: 3_600_000 });
    const score = Number(await real.call('ZSCORE', 'emq:when:delayed', 'yours'));
    expect(Math.floor(score / 0x1000)).toBeGreaterThanOrEqual(now + 3_600_000);
  });
});

/** A numeric setting that was never converted from a string. */
const asNumber = (text: string): number => text as unknown as number;

test('times passed as strings break delays, intervals and dates', async () => {
  await withQueue('text', async (queue) => {
    await queue.add('send', {}, { jobId: 'yours', delay: asNumber('60000') });
    expect(await queue.getJobState('yours')).toBe('waiting');

    for (const start of [1, 2]) {
      await queue.upsertJobScheduler('sync', { every: asNumber('60000') });
      const next = Number(await real.call('ZSCORE', 'emq:text:repeat', 'sync'));
      expect(next, `start ${start}`).toBeLessThanOrEqual(Date.now());
      await real.call('DEL', 'emq:text:wait');
      // A second upsert in the same millisecond would get the same job id, and move to the next slot.
      await vi.waitUntil(() => Date.now() > next, { interval: 1 });
    }

    const delay = asNumber(Date.now() + '60000') - Date.now();
    await queue.add('send', {}, { jobId: 'never', delay });
    const score = Number(await real.call('ZSCORE', 'emq:text:delayed', 'never'));
    expect(score / 0x1000 / 31_556_952_000).toBeGreaterThan(5_000_000);
  });
});

test('a schedule’s next job cannot be removed by its name', async () => {
  await withQueue('next', async (queue) => {
    const job = await queue.upsertJobScheduler('sync', { every: 60_000, startDate: Date.now() + 60_000 });
    await expect(job!.remove()).rejects.toThrow('belongs to a job scheduler');
  });
});

test('lifo does not move a job forward during its backoff', async () => {
  await withQueue('backoff', async (queue) => {
    const worker = new Worker(queue.name, null, real.queueOptions);
    await queue.add('send', {}, { jobId: 'yours', priority: 5, attempts: 2, backoff: 60_000 });
    await queue.add('send', {}, { jobId: 'second', priority: 5 });
    const job = (await worker.getNextJob('token'))!;
    await job.moveToFailed(new Error('timeout'), 'token');
    await job.changePriority({ priority: 5, lifo: true });
    await job.promote();
    await worker.close();
    expect(await real.call('ZRANGE', 'emq:backoff:prioritized', '0', '-1')).toEqual(['second', 'yours']);
  });
});

test('a rate-limited worker leaves due jobs in the delayed set', async () => {
  await withQueue('limited', async (queue) => {
    const worker = new Worker(queue.name, null, { ...real.queueOptions, limiter: { max: 1, duration: 60_000 } });
    await queue.rateLimit(60_000);
    await worker.getNextJob('token', { block: false });
    const job = await queue.add('send', {}, { timestamp: Date.now() - 1000, delay: 1 });
    await worker.getNextJob('token', { block: false });
    await worker.close();
    expect(await job.getState()).toBe('delayed');
  });
});

test('hz defaults to 10', async () => {
  expect(await real.call('CONFIG', 'GET', 'hz')).toEqual(['hz', '10']);
});

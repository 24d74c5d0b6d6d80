/** The advice on cancelling and rescheduling a delayed job, on a queue that already holds data. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const HOUR = 3_600_000;

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const add = (jobId: string) => app.queue.add('remind', { isNew: true }, { jobId, delay: 5 * HOUR });
  const dueTime = async (id: string) => Math.floor(Number(await app.redis.zscore('bull:mail:delayed', id)) / 4096);

  test.each(['delayed-7', 'wait-7', 'active-1', 'completed-7', 'failed-7'])(
    'adding %s again does nothing',
    async (id) => {
      expect(await app.changesFrom(() => add(id))).toEqual({});
    },
  );

  test.each([
    [['waiting', 'delayed'], ['ready']],
    [['waiting', 'delayed', 'prioritized'], []],
  ])('cancelling the jobs that have a priority in %j leaves %j to run', async (states, left) => {
    await app.dropBacklog();
    await app.queue.add('ready', { user: 7 }, { priority: 1 });
    await app.queue.add('later', { user: 7 }, { priority: 1, delay: HOUR });
    expect([await app.queue.getWaiting(), await app.queue.getWaitingCount()]).toEqual([[], 0]);
    expect(await app.queue.getJobCounts('waiting', 'prioritized')).toMatchObject({ waiting: 0, prioritized: 1 });
    for (const job of await app.queue.getJobs(states)) if (job.data.user === 7) await job.remove();
    expect((await app.runReadyJobs()).map(({ name }) => name)).toEqual(left);
  });

  test('changeDelay() counts from now and changes only that job', async () => {
    const job = await app.queue.getJob('delayed-7');
    const before = Date.now();
    expect(await app.changesFrom(() => job.changeDelay(5 * HOUR))).toEqual({ 'mail:delayed-7': 'edited' });
    const calledAt = (await dueTime('delayed-7')) - 5 * HOUR;
    expect(calledAt).toBeGreaterThanOrEqual(before);
    expect(calledAt).toBeLessThanOrEqual(Date.now());
  });

  test.each(['wait-7', 'prioritized-7', 'active-1', 'completed-7', 'failed-7'])(
    'changeDelay() and promote() throw for %s and change nothing',
    async (id) => {
      const job = await app.queue.getJob(id);
      const changes = await app.changesFrom(async () => {
        await expect(job.changeDelay(HOUR)).rejects.toThrow('not in the delayed state');
        await expect(job.promote()).rejects.toThrow('not in the delayed state');
      });
      expect(changes).toEqual({});
    },
  );

  test.each([
    ['delayed-7', 1, { 'mail:delayed-7': 'delayed → gone' }],
    ['wait-7', 1, { 'mail:wait-7': 'wait → gone' }],
    ['completed-7', 1, { 'mail:completed-7': 'completed → gone' }],
    ['never-added', 1, {}],
    ['active-1', 0, {}],
  ])('queue.remove(%s) returns %i', async (id, reply, expected) => {
    const changes = await app.changesFrom(async () => expect(await app.queue.remove(id)).toBe(reply));
    expect(changes).toEqual(expected);
  });

  test('job.remove() throws for a running job', async () => {
    const job = await app.queue.getJob('active-1');
    expect(await app.changesFrom(() => expect(job.remove()).rejects.toThrow('locked'))).toEqual({});
  });

  test('removing a completed job frees its id for a new delayed job', async () => {
    const changes = await app.changesFrom(async () => {
      await app.queue.remove('completed-7');
      await add('completed-7');
    });
    expect(changes).toEqual({ 'mail:completed-7': 'completed → delayed' });
  });

  test('a score in plain milliseconds makes a job overdue', async () => {
    await app.redis.zadd('bull:mail:delayed', 'XX', Date.now() + HOUR, 'delayed-6');
    expect(new Date(await dueTime('delayed-6')).getUTCFullYear()).toBe(1970);
    await app.startWorker().getNextJob('token', { block: false });
    expect(await app.queue.getJobState('delayed-6')).toBe('waiting');
  });
});

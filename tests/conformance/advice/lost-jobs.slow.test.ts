/** The field notes' steps for restoring lost jobs, on a queue that already holds data. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue, OVERDUE } from '../../helpers/lived-in-queue.ts';
import { recreateScheduler, restoreJob } from '../../helpers/remedies.ts';

const HOUR = 3_600_000;
const THROTTLED = { deduplication: { id: 'order', ttl: HOUR } };
/** This date is in the past, so none of the queue's other delayed jobs become due. */
const setClock = (time: string) => vi.spyOn(Date, 'now').mockReturnValue(Date.parse(`2020-01-01T${time}Z`));

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(async () => {
    await app.reset();
    await app.dropBacklog();
    for (const id of Object.keys(OVERDUE)) await app.queue.removeJobScheduler(id);
    setClock('20:30');
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => app.stop());

  async function runAll(): Promise<{ name: string; data: unknown }[]> {
    const worker = app.startWorker();
    const takeJob = () => worker.getNextJob('token', { block: false });
    const runs = [];
    for (let job = await takeJob(); job; job = await takeJob()) {
      await job.moveToCompleted(null, 'token', false);
      runs.push({ name: job.name, data: job.data });
    }
    return runs;
  }

  /** Makes the sweep at 21:01 fail after its first job, which then runs. Every other due job is lost. */
  async function failSweep(): Promise<void> {
    await app.queue.add('first', {}, { delay: 1 });
    setClock('21:01');
    await app.redis.set('bull:mail:events', 'oops');
    await expect(runAll()).rejects.toThrow('WRONGTYPE');
    await app.redis.del('bull:mail:events');
    expect(await runAll()).toEqual([{ name: 'first', data: {} }]);
  }

  async function isLost(id: string): Promise<boolean> {
    const job = await app.queue.getJob(id);
    return (await app.queue.getJobState(id)) === 'unknown' && job !== undefined && !job.finishedOn;
  }

  async function addFlow(): Promise<void> {
    const flows = new bullmq.FlowProducer(app.options);
    const children = [
      { name: 'box', queueName: 'mail' },
      { name: 'label', queueName: 'mail', opts: { jobId: 'label', delay: 1000 } },
    ];
    await flows.add({ name: 'pack', queueName: 'mail', opts: { jobId: 'pack' }, children });
    await flows.close();
  }

  test('a job in any state, or one that was removed, does not count as lost', async () => {
    await app.queue.remove('delayed-2');
    await app.redis.zrem('bull:mail:completed', 'completed-2');
    const ids = ['active-1', 'delayed-1', 'delayed-2', 'completed-1', 'completed-2', 'failed-1', 'ship'];
    expect(await Promise.all(ids.map(isLost))).not.toContain(true);
  });

  test.each([
    {},
    { jobId: 't:1:o' },
    { priority: 5, attempts: 3 },
    { deduplication: { id: 'order' } },
    { jobId: 'order', ...THROTTLED },
  ])('an ordinary job runs once after it is removed and added again: %j', async (options) => {
    const { id } = await app.queue.add('order', { n: 1 }, { ...options, delay: 1000 });
    await failSweep();
    expect(await isLost(id!)).toBe(true);
    const job = (await app.queue.getJob(id!))!;
    await app.queue.remove(id!);
    const added = await app.queue.add(job.name, job.data, { ...job.opts, delay: 0 });
    expect((await app.queue.getJob(added.id!))!.opts).toMatchObject(options);
    expect(await runAll()).toEqual([{ name: 'order', data: { n: 1 } }]);
  });

  test.each([{ pattern: '0 * * * *' }, { every: HOUR, startDate: Date.parse('2020-01-01T21:00Z') }])(
    'a scheduler whose due run was lost is found and revived: %j',
    async (schedule) => {
      await app.queue.upsertJobScheduler('report', schedule);
      await failSweep();
      const revived = [];
      for (const { key, next } of await app.queue.getJobSchedulers()) {
        if (!(await isLost(`repeat:${key}:${next}`))) continue;
        await recreateScheduler(app.queue, key);
        revived.push(key);
      }
      expect(revived).toEqual(['report']);
      await runAll();
      for (const time of ['22:02', '23:02']) {
        setClock(time);
        expect(await runAll()).toEqual([{ name: 'report', data: {} }]);
      }
    },
  );

  test('removing a flow’s lost child lets its parent run without it', async () => {
    await addFlow();
    await runAll();
    await failSweep();
    await app.queue.remove('label');
    expect(await runAll()).toEqual([{ name: 'pack', data: {} }]);
  });

  test.each([
    ['a failed script', failSweep],
    ['eviction', () => app.redis.del('bull:mail:label')],
  ])('after %s, adding the whole flow again runs it in order and repeats its completed child', async (_, lose) => {
    await addFlow();
    expect(await runAll()).toEqual([{ name: 'box', data: {} }]);
    await lose();
    await app.queue.remove('pack');
    await addFlow();
    setClock('21:02');
    expect((await runAll()).map(({ name }) => name)).toEqual(['box', 'label', 'pack']);
  });

  test.each([
    ['twice if it is only added again', {}, [], 2],
    ['once if it is removed first', {}, ['remove'], 1],
    ['never if its deduplication key is left', THROTTLED, ['remove'], 0],
    ['once if its key is removed too', THROTTLED, ['remove', 'removeDeduplicationKey'], 1],
  ] as const)('a job whose hash was evicted runs %s', async (_, options, steps, runs) => {
    const add = () => app.queue.add('order', { n: 1 }, { jobId: 'order', ...options });
    await add();
    await app.redis.del('bull:mail:order');
    for (const step of steps) await app.queue[step]('order');
    await add();
    expect(await runAll()).toEqual(Array.from({ length: runs }, () => ({ name: 'order', data: { n: 1 } })));
  });

  test.each([
    ['is lost if it is added although remove() returned 0', false, []],
    ['runs once if it is added after remove() has returned 1', true, [{ name: 'order', data: { n: 1 } }]],
  ])('an evicted job whose id a worker is holding %s', async (_, waits, runs) => {
    const add = () => app.queue.add('order', { n: 1 }, { jobId: 'order' });
    await add();
    await app.redis.del('bull:mail:order');
    const empty = await app.startWorker().getNextJob('token', { block: false });
    expect(await app.queue.remove('order')).toBe(0);
    if (!waits) await add();
    await empty.moveToCompleted(null, 'token', false);
    if (waits && (await app.queue.remove('order')) === 1) await add();
    expect(await runAll()).toEqual(runs);
  });

  test.each([
    ['twice if it is restored regardless', false, 2],
    ['once if the reader checks its work after removing it', true, 1],
  ])('a job whose hash vanishes while it is running does its work %s', async (_, checks, expected) => {
    const job = await app.queue.add('order', { n: 1 }, { jobId: 'order' });
    const running = await app.startWorker().getNextJob('token', { block: false });
    await app.redis.del('bull:mail:order');
    const charged = [];
    const restoring = restoreJob(app.queue, job, { isDone: () => checks && charged.length > 0 });
    await expect(running.moveToCompleted(null, 'token', false)).rejects.toThrow('Missing key for job');
    charged.push(running.data);
    // The worker no longer renews the lock, so it would expire within 30 seconds.
    expect(await app.redis.pexpire('bull:mail:order:lock', 1)).toBe(1);
    await restoring;
    expect([...charged, ...(await runAll())]).toHaveLength(expected);
  });

  test.each([
    ['deletes the newer job if the id is removed', true, [1]],
    ['keeps both jobs if the id’s data is checked first', false, [2, 1]],
  ])('after the id counter is evicted, restoring a job %s', async (_, removes, expected) => {
    await app.redis.del('bull:mail:id');
    const lost = await app.queue.add('order', { n: 1 }, THROTTLED);
    await app.redis.del('bull:mail:id', 'bull:mail:wait', `bull:mail:${lost.id}`);
    expect((await app.queue.add('order', { n: 2 })).id).toBe(lost.id);
    if (removes) await app.queue.remove(lost.id!);
    await restoreJob(app.queue, lost);
    expect((await runAll()).map(({ data }) => data.n)).toEqual(expected);
  });

  test.each([
    ['overwrites a surviving job if it gets an automatic id', (queue, job) => queue.add(job.name, job.data), 2],
    ['leaves a surviving job alone if it is given a jobId', restoreJob, 1],
  ])('after the id counter is evicted, a restored job %s', async (_, restore, stored) => {
    await app.redis.del('bull:mail:id');
    const survivor = await app.queue.add('order', { n: 1 }, { delay: HOUR });
    const lost = await app.queue.add('order', { n: 2 });
    await app.redis.del('bull:mail:id', 'bull:mail:wait', `bull:mail:${lost.id}`);
    await restore(app.queue, lost);
    expect(await runAll()).toEqual([{ name: 'order', data: { n: 2 } }]);
    expect((await app.queue.getJob(survivor.id!))!.data).toEqual({ n: stored });
  });
});

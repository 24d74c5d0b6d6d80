/** How `atomic-not-rollback.mdx` finds the jobs that a failed script lost, on a queue that already holds data. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue, OVERDUE } from '../../helpers/lived-in-queue.ts';
import { recreateScheduler } from '../../helpers/remedies.ts';

const HOUR = 3_600_000;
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

  test('a job in any state, or one that was removed, does not count as lost', async () => {
    await app.queue.remove('delayed-2');
    await app.redis.zrem('bull:mail:completed', 'completed-2');
    const ids = ['active-1', 'delayed-1', 'delayed-2', 'completed-1', 'completed-2', 'failed-1', 'ship'];
    expect(await Promise.all(ids.map(isLost))).not.toContain(true);
  });

  test.each([{}, { jobId: 't:1:o' }, { priority: 5, attempts: 3 }])(
    'an ordinary job runs once after it is removed and added again: %j',
    async (options) => {
      const { id } = await app.queue.add('order', { n: 1 }, { ...options, delay: 1000 });
      await failSweep();
      expect(await isLost(id!)).toBe(true);
      const job = (await app.queue.getJob(id!))!;
      await app.queue.remove(id!);
      const added = await app.queue.add(job.name, job.data, { ...job.opts, delay: 0 });
      expect((await app.queue.getJob(added.id!))!.opts).toMatchObject(options);
      expect(await runAll()).toEqual([{ name: 'order', data: { n: 1 } }]);
    },
  );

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
});

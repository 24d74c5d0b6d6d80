/** The remedies for schedulers, with intervals and cron patterns, behind a backlog and while a run is a parent. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { DAY, HOUR } from '#lib/time.ts';
import { BULLMQ_VERSIONS, LivedInQueue, OVERDUE } from '../../helpers/lived-in-queue.ts';
import { applyFix, loadRecipe } from '../../helpers/recipe.ts';
import { recreateScheduler } from '../../helpers/remedies.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { takeJob } from './mixed-queue.ts';

/** This date is in the past, so none of the queue's other delayed jobs become due. */
const FIRST_RUN = Date.parse('2020-01-01T03:00Z');
const DAILY = { cron: { pattern: '0 3 * * *', tz: 'UTC' }, every: { every: DAY, startDate: FIRST_RUN } };
const TEMPLATE = { name: 'report', data: { account: 7 }, opts: { attempts: 2 } };

const upsertIfChanged = loadRecipe('fix-upsert-if-changed');
const setClock = (time: number) => vi.spyOn(Date, 'now').mockReturnValue(time);

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => app.stop());

  const nextTime = async (id: string) => (await app.queue.getJobScheduler(id))!.next!;
  const nextRun = async (id: string) => (await app.queue.getJob(`repeat:${id}:${await nextTime(id)}`))!;
  const pendingRuns = async (id: string) =>
    (await app.queue.getRanges(['waiting', 'prioritized', 'delayed'], 0, -1)).filter((job) =>
      job.startsWith(`repeat:${id}:`),
    );

  async function runAt(time: number): Promise<string[]> {
    setClock(time);
    return (await app.runReadyJobs()).map(({ name }) => name);
  }

  test.each(['monthly', 'heartbeat', 'tenant:7', 'archive'])(
    'recreating %s keeps its next run and touches no other job',
    async (id) => {
      const { id: runId, name, data } = await nextRun(id);
      const changes = await app.changesFrom(() => recreateScheduler(app.queue, id));
      expect([`mail:repeat:${id}`, `mail:${runId}`]).toEqual(expect.arrayContaining(Object.keys(changes)));
      expect(await nextRun(id)).toMatchObject({ id: runId, name, data });
      expect(await pendingRuns(id)).toEqual([runId]);
    },
  );

  test('removing a scheduler lets the run that waits for a child finish, and schedules no more', async () => {
    await app.dropBacklog();
    await app.queue.removeJobScheduler('archive');
    await (await app.queue.getJob('upload'))!.retry();
    expect(await runAt(Date.now())).toEqual(['upload', 'archive']);
    expect(await pendingRuns('archive')).toEqual([]);
  });

  describe('a run that is waiting behind a backlog', () => {
    test.each(Object.keys(OVERDUE))('is deleted when %s is recreated', async (id) => {
      await recreateScheduler(app.queue, id);
      expect(await pendingRuns(id)).toHaveLength(1);
      expect(await (await nextRun(id)).getState()).toBe('delayed');
    });

    test('is doubled if the scheduler is only removed and upserted', async () => {
      await app.queue.removeJobScheduler('poll');
      await app.queue.upsertJobScheduler('poll', { every: HOUR });
      expect(await pendingRuns('poll')).toHaveLength(2);
    });

    test.each(
      Object.entries({
        'the note': async () =>
          recreateScheduler(app.queue, 'poll', { every: HOUR, startDate: await nextTime('poll') }),
        'upsertIfChanged()': () => upsertIfChanged(app.queue, 'poll', { every: HOUR }),
      }),
    )('is replaced by one ready run when %s changes the interval', async (_, changeInterval) => {
      await changeInterval();
      expect(await pendingRuns('poll')).toHaveLength(1);
      expect(await (await nextRun('poll')).getState()).toBe('waiting');
    });

    test.each(Object.keys(OVERDUE))('runs next when it is rescued, and %s carries on', async (id) => {
      const run = await nextRun(id);
      await run.changePriority({ priority: 0, lifo: true });
      expect((await takeJob(app.startWorker()))!.id).toBe(run.id);
      expect(await (await nextRun(id)).getState()).toBe('delayed');
    });
  });

  describe.each(Object.entries(DAILY))('a daily %s schedule', (_, schedule) => {
    const upsert = (template = TEMPLATE) => app.queue.upsertJobScheduler('sync', schedule, template);
    beforeEach(async () => {
      await app.dropBacklog();
      setClock(FIRST_RUN - HOUR);
      await upsert();
    });

    test.each([0, 3])('stays at 03:00 when it is revived at 14:00 after %i missed runs', async (missed) => {
      await runAt(FIRST_RUN);
      await app.redis.zrem('bull:mail:delayed', (await nextRun('sync')).id!);
      const today = FIRST_RUN + missed * DAY;
      setClock(today + 11 * HOUR);
      await recreateScheduler(app.queue, 'sync');
      expect([await runAt(today + DAY - 1), await runAt(today + DAY)]).toEqual([[], ['report']]);
      expect(await nextRun('sync')).toMatchObject({ ...TEMPLATE, id: `repeat:sync:${today + 2 * DAY}` });
    });

    test('does not repeat a promoted run when it is recreated', async () => {
      await (await nextRun('sync')).promote();
      expect(await runAt(FIRST_RUN - HOUR)).toEqual(['report']);
      await recreateScheduler(app.queue, 'sync', 'pattern' in schedule ? { startDate: FIRST_RUN + 1000 } : {});
      expect(await pendingRuns('sync')).toEqual([`repeat:sync:${FIRST_RUN + DAY}`]);
    });

    test.each(['before', 'after'])('still retries a run that fails %s the scheduler is removed', async (when) => {
      await upsert({ ...TEMPLATE, opts: { ...TEMPLATE.opts, backoff: HOUR } });
      setClock(FIRST_RUN);
      const run = (await takeJob(app.startWorker()))!;
      const fail = () => run.moveToFailed(new Error('timed out'), 'token', false);
      if (when === 'before') await fail();
      expect(await pendingRuns('sync')).toContain(`repeat:sync:${FIRST_RUN + DAY}`);
      expect(await app.queue.removeJobScheduler('sync')).toBe(true);
      if (when === 'after') await fail();

      expect(await pendingRuns('sync')).toEqual([run.id]);
      expect(await run.getState()).toBe('delayed');
      expect(await runAt(FIRST_RUN + HOUR)).toEqual(['report']);
      expect(await app.queue.getJob(run.id!)).toMatchObject({ attemptsMade: 2 });
      expect(await pendingRuns('sync')).toEqual([]);
      expect(await app.queue.getJobScheduler('sync')).toBeUndefined();
      for (const source of ['note schedule-wont-go-away', 'lesson r4-02/upsert-no-duplicates'])
        expect(ADVICE_TEXT.get(source)).toContain('and so can a retry of an earlier one');
    });

    test('keeps its time when it moves to another queue', async () => {
      await recreateScheduler(app.queue, 'sync', {}, app.neighbour);
      expect(await pendingRuns('sync')).toEqual([]);
      expect(await app.neighbour.getDelayed()).toMatchObject([{ ...TEMPLATE, id: `repeat:sync:${FIRST_RUN}` }]);
    });

    test('runs after priority 1 once its template has a priority', async () => {
      await upsert({ ...TEMPLATE, opts: { ...TEMPLATE.opts, priority: 1000 } });
      for (const time of [FIRST_RUN, FIRST_RUN + DAY]) {
        await app.queue.add('urgent', {}, { priority: 1 });
        expect(await runAt(time)).toEqual(['urgent', 'report']);
      }
    });

    // BullMQ 5 doesn't leave duplicates in a paused queue.
    if (version === '5.81.6') return;

    test.each([1, 3])(
      'runs once when the duplicates from %i restarts in a paused queue are removed',
      async (restarts) => {
        await app.queue.pause();
        for (let day = 0; day < restarts; day++) {
          // A worker promotes due jobs even while the queue is paused.
          await runAt(FIRST_RUN + day * DAY + HOUR);
          await upsert();
        }
        expect(await app.queue.getWaitingCount()).toBe(restarts);
        await applyFix('fix-paused-duplicates', { queue: app.queue });
        await app.queue.resume();
        expect(await runAt(Date.now())).toEqual(['report']);
        expect(await pendingRuns('sync')).toEqual([`repeat:sync:${FIRST_RUN + restarts * DAY}`]);
        expect(ADVICE_TEXT.get('note paused-duplicates')).toContain('keep the last one, and remove the others');
      },
    );
  });

  test.each([
    ['* */1 * * * *', 120],
    ['0 */1 * * * *', 2],
  ])('the pattern %s runs %i times in two minutes', async (pattern, expected) => {
    await app.dropBacklog();
    setClock(FIRST_RUN);
    await app.queue.upsertJobScheduler('sync', { pattern });
    const worker = app.startWorker();
    let runs = 0;
    for (let second = 1; second <= 120; second++) {
      setClock(FIRST_RUN + second * 1000);
      if (await takeJob(worker)) runs++;
    }
    expect(runs).toBe(expected);
  });

  // BullMQ 6 has no `repeat` option.
  const repeats = version === '5.81.6' ? [{ pattern: '0 * * * *', tz: 'UTC' }, { every: HOUR }] : [];
  describe.each(repeats.flatMap((repeat) => [0, 1].map((runs) => [repeat, runs])))(
    'a job with repeat: %j that stopped after %i runs',
    (repeat, runs) => {
      const add = () => app.queue.add(TEMPLATE.name, TEMPLATE.data, { ...TEMPLATE.opts, repeat: { ...repeat } });
      let id: string;
      beforeEach(async () => {
        await app.dropBacklog();
        setClock(FIRST_RUN - runs * HOUR - 1000);
        id = (await add()).repeatJobKey!;
        if (runs > 0) await runAt(FIRST_RUN - HOUR);
        await app.redis.zrem('bull:mail:delayed', (await nextRun(id)).id!);
      });

      test('loses its options when it is recreated from its template', async () => {
        await recreateScheduler(app.queue, id);
        const { data, opts } = await nextRun(id);
        expect([data, opts.attempts]).toEqual([runs > 0 ? TEMPLATE.data : {}, 0]);
      });

      test('keeps its data, options and times when the last step is its original add()', async () => {
        const next = await nextTime(id);
        await app.queue.removeJobScheduler(id);
        await app.queue.remove(`repeat:${id}:${next}`);
        await add();
        for (const time of [FIRST_RUN, FIRST_RUN + HOUR]) {
          expect(await runAt(time - 1)).toEqual([]);
          setClock(time);
          expect(await app.runReadyJobs()).toMatchObject([TEMPLATE]);
        }
      });
    },
  );

  describe.each(repeats.length > 0 ? ['healthy', 'stopped'] : [])(
    'a %s repeatable job that was added with every and immediately',
    (health) => {
      test.each([
        ['stops if it is added again with both options', true, []],
        ['keeps its times if it is added again with only every', undefined, ['report']],
      ])('%s', async (_, keepsImmediately, runs) => {
        const add = (immediately) => app.queue.add('report', {}, { repeat: { every: HOUR, immediately } });
        await app.dropBacklog();
        setClock(FIRST_RUN - 1.5 * HOUR);
        const id = (await add(true)).repeatJobKey!;
        for (const time of [Date.now(), FIRST_RUN - HOUR]) expect(await runAt(time)).toEqual(['report']);
        if (health === 'stopped') await app.redis.zrem('bull:mail:delayed', (await nextRun(id)).id!);

        setClock(FIRST_RUN - HOUR / 2);
        const next = await nextTime(id);
        await app.queue.removeJobScheduler(id);
        await app.queue.remove(`repeat:${id}:${next}`);
        await add(keepsImmediately);
        for (const time of [FIRST_RUN, FIRST_RUN + HOUR])
          expect([await runAt(time - 1), await runAt(time)]).toEqual([[], runs]);
      });
    },
  );

  test('an interval that is 1,000 times too long outlasts changeDelay(), but not recreating the scheduler', async () => {
    await app.dropBacklog();
    setClock(FIRST_RUN);
    await app.queue.upsertJobScheduler('sync', { every: 1000 * DAY }, TEMPLATE);
    await runAt(FIRST_RUN);
    await (await nextRun('sync')).changeDelay(DAY);
    await runAt(FIRST_RUN + DAY);
    expect(await nextTime('sync')).toBe(FIRST_RUN + 2000 * DAY);

    await recreateScheduler(app.queue, 'sync', { every: DAY, startDate: FIRST_RUN + 2 * DAY });
    expect(await runAt(FIRST_RUN + 2 * DAY)).toEqual(['report']);
    expect(await pendingRuns('sync')).toEqual([`repeat:sync:${FIRST_RUN + 3 * DAY}`]);
  });
});

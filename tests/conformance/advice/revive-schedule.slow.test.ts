/** Skipping needless upserts must not stop a restart from reviving a schedule whose pending job was deleted. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue, MONTHLY } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const HOUR = 3_600_000;
const upsertIfChanged = loadRecipe('fix-upsert-if-changed');
const SCHEDULES = [
  { id: 'monthly', schedule: MONTHLY },
  { id: 'heartbeat', schedule: { every: HOUR } },
];

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => app.stop());

  describe.each(SCHEDULES)('$id', ({ id, schedule }) => {
    const boot = async (options = schedule) => upsertIfChanged(app.queue, id, options);
    const nextRun = async () => (await app.queue.getJobScheduler(id))!.next!;
    const pendingJobs = async () =>
      (await app.queue.getRanges(['delayed', 'waiting'], 0, -1)).filter((job) => job.startsWith(`repeat:${id}:`));
    const deleteNextRun = async () => app.redis.zrem('bull:mail:delayed', `repeat:${id}:${await nextRun()}`);
    const expectOnePendingJob = async () => expect(await pendingJobs()).toEqual([`repeat:${id}:${await nextRun()}`]);

    test('a dead schedule looks unchanged, so comparing its options would leave it dead', async () => {
      const before = await app.queue.getJobScheduler(id);
      await deleteNextRun();
      expect(await app.queue.getJobScheduler(id)).toEqual(before);
      expect(await pendingJobs()).toEqual([]);
    });

    test('the recipe revives it long after the deleted run was due, and touches nothing else', async () => {
      await deleteNextRun();
      const now = (await nextRun()) + 50.5 * HOUR;
      vi.spyOn(Date, 'now').mockReturnValue(now);
      const changes = await app.changesFrom(boot);
      expect(Object.keys(changes).filter((name) => !name.startsWith(`mail:repeat:${id}`))).toEqual([]);
      await expectOnePendingJob();
      expect(await nextRun()).toBeGreaterThan(now);
    });

    test('the recipe revives it when the job’s hash was deleted too', async () => {
      await deleteNextRun();
      await app.redis.del(`bull:mail:repeat:${id}:${await nextRun()}`);
      await boot();
      await expectOnePendingJob();
    });

    test.each(['removeJobScheduler', 'remove', 'upsertJobScheduler'] as const)(
      'the schedule is revived once when a second server boots just before the first calls %s()',
      async (method) => {
        await deleteNextRun();
        const errors: Error[] = [];
        const original = app.queue[method].bind(app.queue) as (...args: unknown[]) => Promise<never>;
        vi.spyOn(app.queue, method).mockImplementationOnce(async (...args: unknown[]) => {
          await boot().catch((error: Error) => errors.push(error));
          return original(...args);
        });
        await boot();
        await expectOnePendingJob();
        // Between the two removals, the second server finds no schedule and collides with the leftover hash.
        const collides = id === 'monthly' && method === 'remove';
        expect(errors.map(String)).toEqual(collides ? [expect.stringContaining('job ID already exists')] : []);
      },
    );

    test('the recipe keeps an overdue run', async () => {
      vi.spyOn(Date, 'now').mockReturnValue((await nextRun()) + HOUR / 2);
      expect(await app.changesFrom(boot)).toEqual({});
    });

    describe('with null for each unused option, as in a database row', () => {
      const row = { pattern: null, every: null, limit: null, ...schedule, tz: null };

      test('the recipe keeps an overdue run', async () => {
        await boot(row);
        vi.spyOn(Date, 'now').mockReturnValue((await nextRun()) + HOUR / 2);
        const upsert = vi.spyOn(app.queue, 'upsertJobScheduler');
        expect(await app.changesFrom(() => boot(row))).toEqual({});
        expect(upsert).not.toHaveBeenCalled();
      });

      test('the recipe sets and clears a limit without removing the scheduler', async () => {
        const remove = vi.spyOn(app.queue, 'removeJobScheduler');
        for (const limit of [5, null]) {
          await boot({ ...row, limit });
          expect((await app.queue.getJobScheduler(id)).limit).toBe(limit ?? undefined);
          await expectOnePendingJob();
        }
        expect(remove).not.toHaveBeenCalled();
      });

      test('the recipe applies a new interval, although BullMQ skips an upsert with a null limit', async () => {
        const changed = { ...row, pattern: null, every: 2 * HOUR };
        expect(await app.changesFrom(() => app.queue.upsertJobScheduler(id, changed))).toEqual({});
        await boot(changed);
        expect(await app.queue.getJobScheduler(id)).toMatchObject({ every: 2 * HOUR });
        await expectOnePendingJob();
      });
    });
  });
});

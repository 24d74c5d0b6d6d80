import * as four from 'bullmq-4';
import * as five from 'bullmq-5';
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const DAY = 86_400_000;
const migrateRepeatable = loadRecipe('bullmq-5/migrate-repeatable');

let app: LivedInQueue;
beforeAll(async () => {
  app = await LivedInQueue.start(five);
});
beforeEach(() => app.reset());
afterAll(() => app.stop());

describe.each([
  ['4.18.3', four],
  ['5.81.6', five],
])('a repeatable job from BullMQ %s', (_, bullmq) => {
  async function addRepeatable(repeat, options) {
    const old = new bullmq.Queue('mail', app.options);
    const job = await old.add('digest', { list: 7 }, { repeat, attempts: 3, priority: 4, ...options });
    await old.close();
    return job;
  }

  test.each([
    [{ pattern: '0 9 29 2 *', tz: 'Europe/Berlin' }, {}],
    [{ every: 400 * DAY, limit: 5 }, {}],
    [{ pattern: '0 9 29 2 *', endDate: Date.now() + 4000 * DAY }, { jobId: 'custom' }],
  ])('keeps its data, options and next run: %j', async (repeat, options) => {
    const old = await addRepeatable(repeat, options);
    const next = old.opts.prevMillis;
    const changes = await app.changesFrom(() => migrateRepeatable(app.queue, old.repeatJobKey, 'digest'));
    expect(changes).toEqual({
      [`mail:repeat:${old.repeatJobKey}`]: 'repeat → gone',
      [`mail:${old.id}`]: 'delayed → gone',
      'mail:repeat:digest': 'new → repeat',
      [`mail:repeat:digest:${next}`]: 'new → delayed',
    });

    // The pinned version runs it and schedules the run after it.
    const queue = new Queue('mail', app.options);
    const worker = new Worker('mail', null, app.options);
    onTestFinished(() => Promise.all([queue.close(), worker.close()]));
    expect(await queue.getJobScheduler('digest')).toMatchObject({ ...repeat, next });
    await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
    await (await queue.getJob(`repeat:digest:${next}`)).promote();
    const expected = { name: 'digest', data: { list: 7 }, opts: { attempts: 3, priority: 4 } };
    expect(await worker.getNextJob('token')).toMatchObject(expected);
    const after = (await queue.getJobScheduler('digest')).next;
    expect(after).toBeGreaterThan(next);
    expect(await queue.getJob(`repeat:digest:${after}`)).toMatchObject(expected);
  });

  test('loses its data if the old entry is removed first', async () => {
    const old = await addRepeatable({ every: 400 * DAY });
    expect(JSON.stringify(await app.queue.getRepeatableJobs())).not.toContain('list');
    await app.queue.removeRepeatableByKey(old.repeatJobKey);
    expect(await app.queue.getJob(old.id)).toBeUndefined();
  });

  test('is left alone if the id is taken or its run is not in the future', async () => {
    const old = await addRepeatable({ every: 400 * DAY });
    const refuse = (id, message) =>
      app.changesFrom(() => expect(migrateRepeatable(app.queue, old.repeatJobKey, id)).rejects.toThrow(message));
    expect(await refuse('monthly', 'already in use')).toEqual({});
    await (await app.queue.getJob(old.id)).promote();
    expect(await refuse('digest', 'no future run')).toEqual({});
  });
});

test('a job scheduler, which getRepeatableJobs() also lists, is left alone', async () => {
  expect(await app.queue.getRepeatableJobs()).toContainEqual(expect.objectContaining({ key: 'monthly' }));
  const migrate = () => expect(migrateRepeatable(app.queue, 'monthly', 'new')).rejects.toThrow('already a scheduler');
  expect(await app.changesFrom(migrate)).toEqual({});
});

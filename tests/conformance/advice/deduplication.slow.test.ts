/** When deduplication drops an update, on a queue that already holds data. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const KEEP_LAST = { deduplication: { id: 'profile', keepLastIfActive: true } };
const DEBOUNCED = { delay: HOUR, deduplication: { id: 'profile', ttl: HOUR, extend: true, replace: true } };

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app, database;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset().then(() => app.dropBacklog()));
  afterAll(() => app.stop());

  function update(version, options) {
    database = { version };
    return app.queue.add('profile', { version }, options);
  }

  test.each([
    ['misses the last update if it reads the job’s data', (job) => job.data, [1, 2]],
    ['sees the last update if it loads the current data', () => database, [1, 3]],
  ])('with keepLastIfActive, a handler %s', async (_, load, versions) => {
    const synced = [];
    await update(1, KEEP_LAST);
    await app.queue.add('other', {});
    await app.runReadyJobs(async (job) => {
      // Version 2 arrives while version 1 is active, and version 3 while version 2 is waiting.
      if (job.name === 'profile') synced.push(load(job).version);
      if (database.version < 3) await update(database.version + 1, KEEP_LAST);
    });
    expect(synced).toEqual(versions);
  });

  test.each([
    ['is dropped', false, []],
    ['is kept if the key was removed first', true, [{ version: 2 }]],
  ])('an update after a debounced job was promoted %s', async (_, removesKey, pending) => {
    const job = await update(1, DEBOUNCED);
    if (removesKey) await app.queue.removeDeduplicationKey('profile');
    await job.promote();
    expect(await app.runReadyJobs()).toMatchObject([{ data: { version: 1 } }]);
    await update(2, DEBOUNCED);
    const delayed = await app.queue.getDelayed();
    expect(delayed.filter(({ name }) => name === 'profile').map(({ data }) => data)).toEqual(pending);
  });
});

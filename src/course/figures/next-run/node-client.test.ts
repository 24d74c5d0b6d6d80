/** Checks the scheduler lessons' claims against BullMQ on a real server. */
import { Queue } from 'bullmq';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { jobKey, MAIL } from '#engine/queue/keys.ts';
import { Both } from '#engine/queue/testing/both.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { BEGINS } from '../shared/scenarios/schedule-world.ts';
import { realWorld } from '../testing/real-world.ts';

let both: Both;
beforeAll(async () => {
  both = await Both.start();
});
afterAll(() => both.stop());

test('runs a pattern with `immediately` on every upsert', async () => {
  const { queue, nextRun, advance } = await realWorld(both);
  const repeat = { pattern: '0 * * * *', tz: 'UTC', immediately: true };
  await queue.upsertJobScheduler('digest', repeat);
  expect(await nextRun()).toBe(BEGINS);
  await advance(1000);
  await queue.upsertJobScheduler('digest', repeat);
  expect(await nextRun()).toBe(BEGINS + 1000);
});

test('exempts scheduled jobs from the stall limit', async () => {
  const { queue, advance } = await realWorld(both);
  await queue.add('send', {}, { jobId: 'other' });
  const { job: other } = await queue.moveToActive('token');
  await queue.upsertJobScheduler('digest', { every: HOUR });
  const { job } = await queue.moveToActive('token');
  for (let check = 0; check < 6; check += 1) {
    // oxlint-disable no-await-in-loop -- a job stalls only after it was taken again
    await advance(31_000);
    await both.must('moveStalledJobsToWait');
    await queue.moveToActive('token');
    await queue.moveToActive('token');
    // oxlint-enable no-await-in-loop
  }
  // The worker that takes a job with this field fails it immediately.
  const givenUp = (id: string): Promise<unknown> => both.call('HEXISTS', jobKey(MAIL, id), 'defa');
  expect(await givenUp(other!.id)).toBe(1);
  expect(await givenUp(job!.id)).toBe(0);
});

test('silently ignores the `repeat` option of add()', async () => {
  const real = await RealRedis.start();
  const queue = new Queue('mail', real.queueOptions);
  await queue.add('send', {}, { repeat: { every: 1000 } } as Parameters<Queue['add']>[2]);
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 1, delayed: 0 });
  expect(await real.call('EXISTS', 'emq:mail:repeat')).toBe(0);
  await queue.close();
  await real.stop();
});

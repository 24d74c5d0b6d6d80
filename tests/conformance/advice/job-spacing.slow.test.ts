/** What does and doesn't keep jobs apart, with two workers on a queue that already holds data. */
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { fireTime } from '#engine/queue/index.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const GAP = 400;
const NAMES = ['a', 'b', 'c'];
const EVERY_SECOND = { pattern: '* * * * * *' };
const PATIENTLY = { timeout: 20_000 };

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  /** Starts two workers whose jobs last until the test ends, and returns the list of jobs that they have started. */
  function startTwoWorkers(options) {
    const started = [];
    const handler = (job) => new Promise(() => started.push(job));
    for (let n = 0; n < 2; n += 1) app.startWorker(handler, options);
    return started;
  }

  test('a delay counts from its own add(), so jobs with the same delay run together', async () => {
    await app.dropBacklog();
    const added = [];
    for (const name of NAMES) added.push(await app.queue.add(name, {}, { delay: GAP }));
    for (const { id, timestamp } of added)
      expect(fireTime(Number(await app.redis.zscore('bull:mail:delayed', id)))).toBe(timestamp + GAP);

    const started = startTwoWorkers({ concurrency: 2 });
    await vi.waitFor(() => expect(started.map(({ name }) => name).toSorted()).toEqual(NAMES), PATIENTLY);
  });

  test('a limiter with max: 1 spaces the starts across both workers, and doesn’t wait for a job to end', async () => {
    const before = Date.now();
    const started = startTwoWorkers({ concurrency: 2, limiter: { max: 1, duration: GAP } });
    const times = [];
    await vi.waitFor(() => {
      while (times.length < started.length) times.push(Date.now() - before);
      expect(started).toHaveLength(4);
    }, PATIENTLY);
    // A busy machine can delay any start, so only its earliest possible time is certain.
    for (const [turn, time] of times.entries()) expect(time).toBeGreaterThanOrEqual(turn * GAP);
  });

  const schedulers = {
    upsertJobScheduler: () => app.queue.upsertJobScheduler('digest', EVERY_SECOND, { opts: { jobId: 'digest' } }),
    ...(version === '5.81.6' && { add: () => app.queue.add('digest', {}, { repeat: EVERY_SECOND, jobId: 'digest' }) }),
  };
  test.each(Object.keys(schedulers))('runs scheduled with %s() overlap despite a jobId', async (method) => {
    await app.dropBacklog();
    await schedulers[method]();
    const started = startTwoWorkers({ concurrency: 1 });
    await vi.waitFor(() => expect(started).toHaveLength(2), PATIENTLY);
    expect(started[0].id).not.toBe(started[1].id);
    for (const job of started) expect([job.name, await job.getState()]).toEqual(['digest', 'active']);
  });
});

/** The capacity lesson's recipe, on queues that already hold data. Times are checked against the test's own clock. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const measureQueue = loadRecipe('measure-queue');
const EVENTS = 'bull:mail:events';
const HOUR = 3_600_000;
/** Allows for rounding, in seconds. */
const SLACK = 0.005;

const arrivalsIn = ({ jobsPerMinute, minutes }) => Math.round(jobsPerMinute * minutes);

function expectBetween(seconds, leastMs, mostMs) {
  expect(seconds).toBeGreaterThanOrEqual(leastMs / 1000 - SLACK);
  expect(seconds).toBeLessThanOrEqual(mostMs / 1000 + SLACK);
}

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app, worker;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(async () => {
    await app.reset();
    worker = app.startWorker();
  });
  afterAll(() => app.stop());

  const measure = () => measureQueue(app.redis, EVENTS, 60);
  const take = () => worker.getNextJob('token', { block: false });
  const forgetEvents = () => app.redis.del(EVENTS);
  const startAfresh = () => Promise.all([app.dropBacklog(), forgetEvents()]);

  test('changes nothing, and sends two commands that read at most 10,000 events', async () => {
    await app.queue.addBulk(Array.from({ length: 6000 }, () => ({ name: 'more' })));
    const sent = [];
    const redis = {
      xrevrange: (...words) => app.redis.xrevrange(...words).then((events) => (sent.push(events.length), events)),
      time: () => app.redis.time(),
    };
    const stream = await app.redis.dumpBuffer(EVENTS);
    expect(await app.changesFrom(() => measureQueue(redis, EVENTS, 60))).toEqual({});
    expect(sent).toEqual([10_000]);
    expect((await app.redis.dumpBuffer(EVENTS)).equals(stream)).toBe(true);
  });

  test('counts arrivals behind a backlog, and leaves out waits that began before the oldest event', async () => {
    await forgetEvents();
    const before = Date.now();
    for (const options of [{}, {}, { priority: 3 }, { delay: HOUR }]) await app.queue.add('new', {}, options);
    await (await take()).moveToCompleted('sent', 'token', false);
    const measured = await measure();
    expect([arrivalsIn(measured), measured.waitAt95, measured.unknownWaits]).toEqual([3, undefined, 1]);
    expectBetween(measured.minutes * 60, 0, Date.now() - before + 1000);
  });

  test('measures jobs that report progress and are removed when they complete', async () => {
    await startAfresh();
    const before = Date.now();
    await app.queue.add('brief', {}, { removeOnComplete: true });
    await sleep(100);
    const job = await take();
    await job.updateProgress(50);
    await sleep(200);
    await job.moveToCompleted('sent', 'token', false);
    const [measured, elapsed] = [await measure(), Date.now() - before];
    expect([arrivalsIn(measured), measured.unknownWaits]).toEqual([1, 0]);
    expectBetween(measured.waitAt95, 100, elapsed - 200);
    expectBetween(measured.averageSeconds, 200, elapsed - 100);
  });

  test.each([
    ['delayed', () => app.queue.add('later', {}, { delay: 400 })],
    ['scheduled', () => app.queue.upsertJobScheduler('later', { every: HOUR, startDate: Date.now() + 400 })],
    [
      'retried',
      async () => {
        await app.queue.add('later', {}, { attempts: 2, backoff: 400 });
        await (await take()).moveToFailed(new Error('timeout'), 'token', false);
      },
    ],
  ])('counts a %s job’s wait from its due time, although it is promoted late', async (_, add) => {
    await startAfresh();
    const before = Date.now();
    await add();
    await sleep(600);
    expect((await take()).name).toBe('later');
    expectBetween((await measure()).waitAt95, 200, Date.now() - before - 400);
  });

  test('counts a job’s wait from an early promotion, unless its due time has left the stream', async () => {
    await startAfresh();
    const before = Date.now();
    await (await app.queue.add('later', {}, { delay: HOUR })).promote();
    await (await app.queue.getJob('delayed-0')).promote();
    await Promise.all([take(), take()]);
    const measured = await measure();
    expect([arrivalsIn(measured), measured.unknownWaits]).toEqual([2, 1]);
    expectBetween(measured.waitAt95, 0, Date.now() - before);
  });

  test('counts each attempt, whose due time a job’s own fields don’t keep', async () => {
    await startAfresh();
    const { id, timestamp } = await app.queue.add('later', {}, { delay: 20, attempts: 2, backoff: 50 });
    await sleep(30);
    const first = await take();
    await first.moveToFailed(new Error('timeout'), 'token', false);
    await sleep(60);
    await (await take()).moveToCompleted('sent', 'token', false);
    const job = await app.queue.getJob(id);
    expect([job.timestamp, job.delay, job.opts.delay]).toEqual([timestamp, 0, 20]);
    expect(job.processedOn).toBeGreaterThanOrEqual(first.processedOn + 50);
    expect(job.finishedOn).toBeGreaterThanOrEqual(job.processedOn);
    expect(arrivalsIn(await measure())).toBe(2);
  });

  test('refuses a key without events, rather than report no traffic', async () => {
    await expect(measureQueue(app.redis, 'bull:mial:events', 60)).rejects.toThrow('No events in bull:mial:events');
  });
});

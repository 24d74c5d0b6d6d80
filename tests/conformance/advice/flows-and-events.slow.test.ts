/** The field notes on flows, waiting for a result and mixed retention, on a queue that already holds data. */
import { setTimeout as sleep } from 'node:timers/promises';
import { FlowProducer, Queue, QueueEvents, Worker, type JobsOptions } from 'bullmq';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, everyJob, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const HOUR = 3_600_000;

let app: LivedInQueue, flows: FlowProducer, worker: Worker;
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  flows = new FlowProducer(app.options);
});
beforeEach(async () => {
  await app.reset();
  worker = app.startWorker();
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => flows.close().then(() => app.stop()));

/** `lifo` puts a job ahead of the backlog, so the last one added is taken first. */
const urgent = (jobId: string, options: JobsOptions = {}) => ({ jobId, lifo: true, ...options });
const node = (name: string, options?: JobsOptions) => ({ name, queueName: 'mail', opts: urgent(name, options) });
const take = () => worker.getNextJob('token', { block: false });
const complete = async () => (await take()).moveToCompleted('sent', 'token', false);
const fail = async () => (await take()).moveToFailed(new Error('declined'), 'token', false);
const statesOf = (...ids: string[]) => Promise.all(ids.map((id) => app.queue.getJobState(id)));
const skip = (ms: number) => vi.spyOn(Date, 'now').mockReturnValue(Date.now() + ms);

describe('delays in a flow', () => {
  test('a parent’s delay doesn’t hold back its child, and starts when the child completes', async () => {
    await flows.add({ ...node('parent', { delay: HOUR }), children: [node('child')] });
    expect(await statesOf('parent', 'child')).toEqual(['waiting-children', 'waiting']);
    skip(HOUR / 2);
    await complete();
    const score = Number(await app.redis.zscore('bull:mail:delayed', 'parent'));
    expect(Math.floor(score / 4096)).toBe(Date.now() + HOUR);
  });

  test('delaying the jobs without children postpones the whole flow', async () => {
    const middle = { ...node('middle'), children: [node('leaf', { delay: HOUR })] };
    const changes = await app.changesFrom(() => flows.add({ ...node('top'), children: [middle] }));
    expect(changes).toMatchObject({
      'mail:top': 'new → waiting-children',
      'mail:middle': 'new → waiting-children',
      'mail:leaf': 'new → delayed',
    });
  });
});

describe('the siblings of a failed child', () => {
  beforeEach(async () => {
    const children = [
      node('later', { delay: HOUR }),
      node('queued'),
      node('pay', { failParentOnFailure: true }),
      node('running'),
      node('done'),
    ];
    await flows.add({ ...node('order'), children });
    await complete();
    await take();
    await fail();
  });

  test('still run', async () => {
    expect(await statesOf('later', 'queued', 'running')).toEqual(['delayed', 'waiting', 'active']);
    app.startWorker(async () => 'sent');
    await vi.waitUntil(async () => (await app.queue.getJobState('queued')) === 'completed', { timeout: 20_000 });
    expect(await statesOf('order')).toEqual(['failed']);
  });

  test('removeUnprocessedChildren() deletes only those that have not started', async () => {
    const parent = (await app.queue.getJob('order'))!;
    expect(await app.changesFrom(() => parent.removeUnprocessedChildren())).toEqual({
      'mail:later': 'delayed → gone',
      'mail:queued': 'wait → gone',
      'mail:order:dependencies': 'edited',
    });
  });

  test('a retried parent runs without the children that were removed', async () => {
    const parent = (await app.queue.getJob('order'))!;
    await parent.removeUnprocessedChildren();
    await (await app.queue.getJob('running'))!.moveToCompleted('sent', 'token', false);
    const reaches = (id: string, state: string) =>
      vi.waitUntil(async () => (await app.queue.getJobState(id)) === state, { timeout: 20_000 });
    app.startWorker(async () => 'sent', { concurrency: 50 });
    await reaches('order', 'failed');
    await (await app.queue.getJob('pay'))!.retry();
    await reaches('pay', 'completed');
    await parent.retry();
    await reaches('order', 'completed');
    expect(await statesOf('later', 'queued')).toEqual(['unknown', 'unknown']);
  });
});

test('a step nested above a failed one does not run', async () => {
  await flows.add({ ...node('order'), children: [{ ...node('pack'), children: [node('pay')] }] });
  await fail();
  expect(await statesOf('order', 'pack', 'pay')).toEqual(['waiting-children', 'waiting-children', 'failed']);
});

async function listen(name = 'mail', options = {}): Promise<QueueEvents> {
  const events = new QueueEvents(name, { ...app.options, ...options });
  onTestFinished(() => events.close());
  await events.waitUntilReady();
  return events;
}

/** Adds a job, and completes it as soon as `waitUntilFinished()` has found it unfinished. */
async function completeWhileWaiting(events: QueueEvents, timeout: number) {
  const job = await app.queue.add('report', {}, urgent('report'));
  const check = vi.spyOn(job.backend, 'isFinished');
  const outcome = job.waitUntilFinished(events, timeout).catch(String);
  await vi.waitFor(() => expect(check).toHaveResolved(), { interval: 1, timeout: 20_000 });
  await complete();
  return { outcome };
}

describe('waitUntilFinished()', () => {
  test.each([
    ['another queue name', 'billing', {}],
    ['another prefix', 'mail', { prefix: 'staging' }],
  ])('misses the result with %s', async (_, name, options) => {
    const job = await app.queue.add('report', {}, urgent('report'));
    const outcome = job.waitUntilFinished(await listen(name, options), 1500).catch(String);
    // Lets the call's own check find the job unfinished.
    await sleep(200);
    await complete();
    expect(await outcome).toMatch(/timed out before finishing, no finish notification arrived/);
    expect(await job.getState()).toBe('completed');
  });

  test('misses a job that finishes after a new QueueEvents has connected, but before it reads the stream', async () => {
    const events = await listen('mail', { autorun: false });
    const { outcome } = await completeWhileWaiting(events, 500);
    void events.run();
    expect(await outcome).toMatch(/timed out/);
  });

  test('gets a fast job’s result from a QueueEvents that was ready before the job was added', async () => {
    const { outcome } = await completeWhileWaiting(await listen(), 20_000);
    expect(await outcome).toBe('sent');
  });

  test('leaves the job queued when it times out', async () => {
    const job = await app.queue.add('report', {});
    await expect(job.waitUntilFinished(await listen(), 50)).rejects.toThrow('timed out');
    expect(await job.getState()).toBe('waiting');
  });

  test('waits through retries', async () => {
    const events = await listen();
    const job = await app.queue.add('report', {}, urgent('report', { attempts: 2 }));
    const outcome = job.waitUntilFinished(events, 20_000);
    await fail();
    await complete();
    expect(await outcome).toBe('sent');
  });

  test.each([
    [true, /Missing key for job .*isFinished/],
    [{ age: 3600 }, /^sent$/],
  ])('on a job that has already finished with removeOnComplete: %j', async (removeOnComplete, expected) => {
    const job = await app.queue.add('report', {}, urgent('report', { removeOnComplete }));
    await complete();
    expect(await job.waitUntilFinished(await listen(), 20_000).catch(String)).toMatch(expected);
  });

  test('never gets a result inside the handler that holds the only slot', async () => {
    const events = await listen();
    await app.queue.add('outer', {}, urgent('outer'));
    const outcome = await new Promise((resolve) => {
      app.startWorker(async () => {
        const inner = await app.queue.add('inner', {}, urgent('inner'));
        resolve([await inner.waitUntilFinished(events, 500).catch(String), await inner.getState()]);
        await new Promise(() => {});
      });
    });
    expect(outcome).toEqual([expect.stringContaining('timed out'), 'waiting']);
  });
});

describe('mixed retention', () => {
  test.each([{ age: 60 }, { count: 1 }])('a job with %j removes jobs that asked for a day', async (limit) => {
    await app.queue.add('annual', {}, urgent('annual', { removeOnComplete: { age: 86_400 } }));
    await complete();
    skip(61_000);
    // One completion removes a limited number of jobs by age.
    for (const id of ['ping-1', 'ping-2']) {
      await app.queue.add('ping', {}, urgent(id, { removeOnComplete: limit }));
      await complete();
    }
    expect(await statesOf('annual', 'completed-0')).toEqual(['unknown', 'unknown']);
  });

  test('removeOnFail applies to every failed job too', async () => {
    await app.queue.add('ping', {}, urgent('ping', { removeOnFail: { count: 1 } }));
    expect(await app.changesFrom(fail)).toMatchObject(everyJob('failed', 'failed → gone'));
  });

  test('removeOnComplete: true deletes only its own job', async () => {
    await app.queue.add('ping', {}, urgent('ping', { removeOnComplete: true }));
    expect(await app.changesFrom(complete)).toEqual({ 'mail:ping': 'wait → gone' });
  });

  test('a limit in another queue leaves this one alone', async () => {
    const [queue, other] = [new Queue('pings', app.options), new Worker('pings', null, app.options)];
    onTestFinished(async () => void (await Promise.all([queue.close(), other.close()])));
    await queue.add('ping', {}, { jobId: 'ping', removeOnComplete: { count: 1 } });
    const job = await other.getNextJob('token', { block: false });
    expect(await app.changesFrom(() => job.moveToCompleted(1, 'token', false))).toEqual({
      'pings:ping': 'active → completed',
      'pings:ping:lock': 'stored → gone',
    });
  });

  test('a queued job’s own limit overrides the worker’s', async () => {
    worker = app.startWorker(null, { removeOnComplete: { age: 86_400 } });
    await app.queue.add('ping', {}, urgent('ping', { removeOnComplete: { count: 1 } }));
    await complete();
    expect(await app.queue.getCompletedCount()).toBe(1);
  });
});

/** The advice on cancelling and rescheduling a job, on a queue that already holds data. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const HOUR = 3_600_000;

const require = createRequire(import.meta.url);
const PACKAGES = { latest: 'bullmq', '5.81.6': 'bullmq-5' };

/** A handler whose first attempt reports progress, works until it is aborted, and then does what the job's name says. */
const handlerSource = (version: string) => `
  const { setTimeout } = require('node:timers/promises');
  const { UnrecoverableError } = require(${JSON.stringify(require.resolve(PACKAGES[version]))});
  module.exports = async (job, token, signal) => {
    if (job.attemptsMade > 0) return 'retried';
    try {
      await Promise.all([setTimeout(${HOUR}, null, { signal }), job.updateProgress(1)]);
    } catch (error) {
      if (job.name === 'rethrow') throw error;
      if (job.name === 'give up') throw new UnrecoverableError('cancelled');
    }
    return 'carried on';
  };
`;

/** Reports whether it got a signal, and then works until that is aborted. Without one, it never finishes. */
const WORK = `
  const work = (job, token, signal) =>
    new Promise((resolve) => {
      signal?.addEventListener('abort', () => resolve('aborted'));
      job.updateProgress({ hasSignal: signal !== undefined });
    });
`;

/** Ways to declare a handler that passes its arguments to `work`, and whether each has three plain parameters. */
const DECLARATIONS = [
  ['three parameters', 'work', true],
  ['two parameters', 'function (job, token) { return work(...arguments); }', false],
  ['a default for the signal', '(job, token, signal = undefined) => work(job, token, signal)', false],
  ['a default for the token', "(job, token = '', signal) => work(job, token, signal)", false],
  ['a wrapper that takes ...args', '(...args) => work(...args)', false],
  [
    'a wrapper that takes three parameters',
    '(job, token, signal) => ((...args) => work(...args))(job, token, signal)',
    true,
  ],
] as const;

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const add = (jobId: string) => app.queue.add('remind', { isNew: true }, { jobId, delay: 5 * HOUR });
  const dueTime = async (id: string) => Math.floor(Number(await app.redis.zscore('bull:mail:delayed', id)) / 4096);

  test.each(['delayed-7', 'wait-7', 'active-1', 'completed-7', 'failed-7'])(
    'adding %s again does nothing',
    async (id) => {
      expect(await app.changesFrom(() => add(id))).toEqual({});
    },
  );

  test.each([
    [['waiting', 'delayed'], ['ready']],
    [['waiting', 'delayed', 'prioritized'], []],
  ])('cancelling the jobs that have a priority in %j leaves %j to run', async (states, left) => {
    await app.dropBacklog();
    await app.queue.add('ready', { user: 7 }, { priority: 1 });
    await app.queue.add('later', { user: 7 }, { priority: 1, delay: HOUR });
    expect([await app.queue.getWaiting(), await app.queue.getWaitingCount()]).toEqual([[], 0]);
    expect(await app.queue.getJobCounts('waiting', 'prioritized')).toMatchObject({ waiting: 0, prioritized: 1 });
    for (const job of await app.queue.getJobs(states)) if (job.data.user === 7) await job.remove();
    expect((await app.runReadyJobs()).map(({ name }) => name)).toEqual(left);
  });

  test('changeDelay() counts from now and changes only that job', async () => {
    const job = await app.queue.getJob('delayed-7');
    const before = Date.now();
    expect(await app.changesFrom(() => job.changeDelay(5 * HOUR))).toEqual({ 'mail:delayed-7': 'edited' });
    const calledAt = (await dueTime('delayed-7')) - 5 * HOUR;
    expect(calledAt).toBeGreaterThanOrEqual(before);
    expect(calledAt).toBeLessThanOrEqual(Date.now());
  });

  test.each(['wait-7', 'prioritized-7', 'active-1', 'completed-7', 'failed-7'])(
    'changeDelay() and promote() throw for %s and change nothing',
    async (id) => {
      const job = await app.queue.getJob(id);
      const changes = await app.changesFrom(async () => {
        await expect(job.changeDelay(HOUR)).rejects.toThrow('not in the delayed state');
        await expect(job.promote()).rejects.toThrow('not in the delayed state');
      });
      expect(changes).toEqual({});
    },
  );

  test.each([
    ['delayed-7', 1, { 'mail:delayed-7': 'delayed → gone' }],
    ['wait-7', 1, { 'mail:wait-7': 'wait → gone' }],
    ['completed-7', 1, { 'mail:completed-7': 'completed → gone' }],
    ['never-added', 1, {}],
    ['active-1', 0, {}],
  ])('queue.remove(%s) returns %i', async (id, reply, expected) => {
    const changes = await app.changesFrom(async () => expect(await app.queue.remove(id)).toBe(reply));
    expect(changes).toEqual(expected);
  });

  test('job.remove() throws for a running job', async () => {
    const job = await app.queue.getJob('active-1');
    expect(await app.changesFrom(() => expect(job.remove()).rejects.toThrow('locked'))).toEqual({});
  });

  describe.each(['an ordinary', 'a sandboxed'])('cancelJob() with %s handler', (kind) => {
    let folder: string, file: string;
    beforeAll(() => {
      folder = mkdtempSync(join(tmpdir(), 'cancel-job-'));
      file = join(folder, 'handler.cjs');
      writeFileSync(file, handlerSource(version));
      return () => rmSync(folder, { recursive: true });
    });

    test.each([
      ['ignores the signal', 'carry on', 'completed', { attemptsMade: 1, returnvalue: 'carried on' }],
      [
        'throws the abort error',
        'rethrow',
        'completed',
        { attemptsMade: 2, returnvalue: 'retried', failedReason: 'The operation was aborted' },
      ],
      ['throws an UnrecoverableError', 'give up', 'failed', { attemptsMade: 1, failedReason: 'cancelled' }],
    ])('leaves the outcome to a handler that %s', async (_, name, state, outcome) => {
      await app.dropBacklog();
      await app.queue.add(name, {}, { jobId: 'export', attempts: 3 });
      const handler = kind === 'a sandboxed' ? file : require(file);
      const [worker, other] = [app.startWorker(handler), app.startWorker(handler, { autorun: false })];
      await once(worker, 'progress');

      const finished = once(worker, state);
      expect(other.cancelJob('export')).toBe(false);
      expect(worker.cancelJob('export')).toBe(true);
      await finished;
      expect(await app.queue.getJobState('export')).toBe(state);
      expect(await app.queue.getJob('export')).toMatchObject(outcome);
    });

    const isSandboxed = kind === 'a sandboxed';
    async function startExport(name: string, declaration: string) {
      const path = join(folder, `${name.replaceAll(/\W+/g, '-')}.cjs`);
      writeFileSync(path, `${WORK} module.exports = ${declaration};`);
      await app.dropBacklog();
      await app.queue.add('export', {}, { jobId: 'export' });
      const worker = app.startWorker(isSandboxed ? path : require(path));
      const [, { hasSignal }] = await once(worker, 'progress');
      return { worker, hasSignal };
    }

    test.each(DECLARATIONS.filter(([, , hasThree]) => isSandboxed || hasThree))(
      'aborts the signal with %s',
      async (name, declaration) => {
        const { worker, hasSignal } = await startExport(name, declaration);
        expect(hasSignal).toBe(true);
        const completed = once(worker, 'completed');
        expect(worker.cancelJob('export')).toBe(true);
        expect((await completed)[1]).toBe('aborted');
      },
    );

    if (isSandboxed) return;

    test.each(DECLARATIONS.filter(([, , hasThree]) => !hasThree))(
      'has no signal to abort with %s',
      async (name, declaration) => {
        const { worker, hasSignal } = await startExport(name, declaration);
        expect(hasSignal).toBe(false);
        expect(worker.cancelJob('export')).toBe(false);
        expect(await app.queue.getJobState('export')).toBe('active');
      },
    );
  });

  test('removing a completed job frees its id for a new delayed job', async () => {
    const changes = await app.changesFrom(async () => {
      await app.queue.remove('completed-7');
      await add('completed-7');
    });
    expect(changes).toEqual({ 'mail:completed-7': 'completed → delayed' });
  });

  test('a score in plain milliseconds makes a job overdue', async () => {
    await app.redis.zadd('bull:mail:delayed', 'XX', Date.now() + HOUR, 'delayed-6');
    expect(new Date(await dueTime('delayed-6')).getUTCFullYear()).toBe(1970);
    await app.startWorker().getNextJob('token', { block: false });
    expect(await app.queue.getJobState('delayed-6')).toBe('waiting');
  });
});

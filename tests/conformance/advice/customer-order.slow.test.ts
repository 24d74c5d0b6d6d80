/** What keeps one customer's jobs in order, and what does not. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job, JobsOptions, Processor, Queue, Worker, WorkerOptions } from 'bullmq';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { loadFunction } from '../../helpers/recipe.ts';
import { takeJob } from './mixed-queue.ts';

const EXAMPLE = readFileSync('examples/customer-order.js', 'utf8');
const PATIENCE = { timeout: 20_000 };

describe.each(BULLMQ_VERSIONS)('BullMQ $version', { timeout: 30_000 }, ({ bullmq }) => {
  let server: RealRedis, queue: Queue, applied: Record<string, number[]>;
  const workers: Worker[] = [];
  const options = () => ({ connection: { path: server.socketPath } });

  beforeAll(async () => {
    server = await RealRedis.start();
  });
  beforeEach(async () => {
    await server.call('FLUSHALL');
    queue = new bullmq.Queue('accounts', options());
    applied = { ann: [], bob: [] };
  });
  afterEach(async () => {
    await Promise.all(workers.splice(0).map((worker) => worker.close()));
    await queue.close();
  });
  afterAll(() => server.stop());

  async function add(customer: string, sequences: readonly number[], opts: JobsOptions = {}): Promise<void> {
    for (const sequence of sequences) await queue.add('change', { customer, sequence }, { priority: 1, ...opts });
  }
  function startWorker(handler: Processor, extra: Partial<WorkerOptions> = {}): void {
    workers.push(new bullmq.Worker(queue.name, handler, { ...options(), ...extra }));
  }
  const completed = (count: number) =>
    vi.waitFor(async () => expect(await queue.getCompletedCount()).toBe(count), PATIENCE);
  const apply = ({ data }: Job) => void applied[data.customer]!.push(data.sequence);
  const applyAfterOneFailure = async (job: Job) => {
    if (job.data.sequence === 1 && job.attemptsMade === 0) throw new Error('timeout');
    apply(job);
  };
  /** The example's own handler, around another change. */
  const inOrder = (applyChange: (job: Job) => Promise<void>): Processor =>
    loadFunction(EXAMPLE, 'applyInOrder', {
      DelayedError: bullmq.DelayedError,
      lastApplied: async (customer: string) => applied[customer]!.at(-1) ?? 0,
      applyChange,
    });

  test('with a concurrency of 2, a job can finish before one that started earlier', async () => {
    await add('ann', [1, 2]);
    const started: number[] = [];
    const handler = async (job: Job) => {
      started.push(job.data.sequence);
      if (job.data.sequence === 1) await completed(1);
      apply(job);
    };
    startWorker(handler, { concurrency: 2 });
    await completed(2);
    expect([started, applied.ann]).toEqual([
      [1, 2],
      [2, 1],
    ]);
  });

  test.each([0, 1])('a retry reorders jobs of priority %i, even with a global concurrency of 1', async (priority) => {
    await queue.setGlobalConcurrency(1);
    await add('ann', [1, 2, 3], { priority, attempts: 2 });
    startWorker(applyAfterOneFailure);
    await completed(3);
    expect(applied.ann).toEqual([2, 3, 1]);
  });

  test('a global concurrency of 1 keeps the order while a handler is slow, and holds up everyone else', async () => {
    await queue.setGlobalConcurrency(1);
    await add('ann', [1, 2]);
    await add('bob', [1]);
    const finished: string[] = [];
    const handler = async ({ data }: Job) => {
      if (finished.length === 0) await sleep(300);
      finished.push(`${data.customer} ${data.sequence}`);
    };
    for (let n = 0; n < 2; n++) startWorker(handler, { concurrency: 5 });
    await completed(3);
    expect(finished).toEqual(['ann 1', 'ann 2', 'bob 1']);
  });

  test('a global concurrency of 1 lets the next job run once a job has failed for good', async () => {
    await queue.setGlobalConcurrency(1);
    await add('ann', [1, 2]);
    startWorker(applyAfterOneFailure);
    await completed(1);
    expect(applied.ann).toEqual([2]);
  });

  test('sequence numbers keep the order across workers and retries, and waiting uses no attempts', async () => {
    await add('ann', [4, 3, 2]);
    await add('bob', [2, 4, 3]);
    for (const customer of ['ann', 'bob']) await add(customer, [1], { attempts: 2, backoff: 500 });
    for (let n = 0; n < 2; n++) startWorker(inOrder(applyAfterOneFailure), { concurrency: 5 });
    await completed(8);
    expect(applied).toEqual({ ann: [1, 2, 3, 4], bob: [1, 2, 3, 4] });
  });

  test('a job that runs again is not applied again', async () => {
    await add('ann', [1, 1, 2]);
    startWorker(inOrder(async (job) => apply(job)));
    await completed(3);
    expect(applied.ann).toEqual([1, 2]);
  });

  test('a failed job blocks only its own customer, until it is retried', async () => {
    await add('ann', [1, 2]);
    await add('bob', [1, 2], { attempts: 2 });
    startWorker(inOrder(applyAfterOneFailure));
    await completed(2);
    await vi.waitFor(async () => expect((await queue.getJob('2'))!.attemptsStarted).toBeGreaterThan(2), PATIENCE);
    expect(applied).toEqual({ ann: [], bob: [1, 2] });

    await (await queue.getJob('1'))!.retry();
    await completed(4);
    expect(applied.ann).toEqual([1, 2]);
  });

  async function runNext() {
    const job = await takeJob(workers[0]);
    if (job) await workers[0].processJob(job, 'token', () => false);
    return job;
  }

  test.each([
    ['use up a limit of 3, so another customer’s job can’t start', 3, []],
    ['leave room for another customer under a limit of 10', 10, [1]],
  ])('three polls of an early job %s', async (_, max, bob) => {
    await queue.setGlobalRateLimit(max, 3_600_000);
    await add('ann', [2]);
    startWorker(
      inOrder(async (job) => apply(job)),
      { autorun: false },
    );
    for (let poll = 0; poll < 3; poll++) await vi.waitUntil(runNext, PATIENCE);
    await add('bob', [1]);
    await runNext();
    expect(applied).toEqual({ ann: [], bob });
  });
});

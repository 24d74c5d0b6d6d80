/** Checks the lessons' claims about retries against the real Node worker. */
import { Queue, UnrecoverableError, Worker, type JobsOptions, type WorkerOptions } from 'bullmq';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const EXPONENTIAL = { type: 'exponential', delay: 60_000 };
const bounced = new Error('bounced');
const backoffStrategy = (attempt: number): number =>
  attempt > 120 ? -1 : Math.min(1000 * 2 ** (attempt - 1), 3_600_000);
let queues = 0;

interface Try {
  readonly job?: JobsOptions;
  readonly worker?: Partial<WorkerOptions>;
  readonly error?: Error;
  /** How many times it fails. */
  readonly times?: number;
}

/** Fails a job. @returns its state and the delay in its hash, in ms */
async function failed({
  job: jobOptions,
  worker: options,
  error = bounced,
  times = 1,
}: Try): Promise<[string, number]> {
  queues += 1;
  const name = `retries-${queues}`;
  const queue = new Queue(name, real.queueOptions);
  const worker = new Worker(name, null, { ...real.queueOptions, ...options, autorun: false });
  try {
    await queue.add('send', {}, { jobId: 'invoice', ...jobOptions });
    for (let time = 0; time < times; time += 1) {
      const job = await worker.getNextJob('token', { block: false });
      await job!.moveToFailed(error, 'token');
      if (time < times - 1) await queue.promoteJobs();
    }
    return [await queue.getJobState('invoice'), (await queue.getJob('invoice'))!.delay];
  } finally {
    await worker.close();
    await queue.close();
  }
}

test('attempts includes the first run and defaults to one', async () => {
  expect(await failed({ job: { backoff: EXPONENTIAL } })).toEqual(['failed', 0]);
  expect(await failed({ job: { attempts: 2, backoff: EXPONENTIAL } })).toEqual(['delayed', 60_000]);
  expect((await failed({ job: { attempts: 2, backoff: EXPONENTIAL }, times: 2 }))[0]).toBe('failed');
});

test('a number is short for a fixed backoff', async () => {
  expect(await failed({ job: { attempts: 3, backoff: 5000 }, times: 2 })).toEqual(['delayed', 5000]);
});

test.each([undefined, 0, { type: 'exponential' }, { type: 'fixed' }, { type: 'exponential', delay: 0.4 }])(
  'backoff %j retries immediately',
  async (backoff) => {
    expect(await failed({ job: { attempts: 3, backoff } as JobsOptions })).toEqual(['waiting', 0]);
  },
);

test('a custom strategy can cap the delay or return −1 to stop', async () => {
  const job = { attempts: 200, backoff: { type: 'capped' } };
  const worker = { settings: { backoffStrategy } };
  expect(await failed({ job, worker, times: 3 })).toEqual(['delayed', 4000]);
  expect(await failed({ job, worker, times: 20 })).toEqual(['delayed', 3_600_000]);
  expect((await failed({ job, worker, times: 121 }))[0]).toBe('failed');
});

test('a custom strategy ignores jitter', async () => {
  const job = { attempts: 2, backoff: { type: 'capped', jitter: 1 } };
  expect(await failed({ job, worker: { settings: { backoffStrategy } } })).toEqual(['delayed', 1000]);
});

test('rejects jitter above 1', async () => {
  await expect(failed({ job: { backoff: { ...EXPONENTIAL, jitter: 2 } } })).rejects.toThrow('between 0 and 1');
});

test('a limiter holds back retries that are ready together', async () => {
  const queue = new Queue('limited', real.queueOptions);
  const worker = new Worker('limited', null, real.queueOptions);
  const limited = new Worker('limited', null, { ...real.queueOptions, limiter: { max: 2, duration: 600_000 } });
  for (let n = 0; n < 5; n += 1) {
    await queue.add('send', {}, { attempts: 2, backoff: EXPONENTIAL });
    await (await worker.getNextJob('token', { block: false }))!.moveToFailed(bounced, 'token');
  }
  await queue.promoteJobs();
  for (let n = 0; n < 3; n += 1) await limited.getNextJob('token', { block: false });
  expect(await queue.getActiveCount()).toBe(2);
  await Promise.all([worker.close(), limited.close(), queue.close()]);
});

test('an UnrecoverableError ends a job that has attempts left, and so does maxStartedAttempts', async () => {
  const job = { attempts: 5, backoff: EXPONENTIAL };
  expect((await failed({ job, error: new UnrecoverableError('no such address') }))[0]).toBe('failed');
  expect((await failed({ job, worker: { maxStartedAttempts: 2 } }))[0]).toBe('delayed');
  expect((await failed({ job, worker: { maxStartedAttempts: 2 }, times: 2 }))[0]).toBe('failed');
});

test('an unknown backoff type stalls the job and loses its error', async () => {
  const queue = new Queue('unknown', real.queueOptions);
  await queue.add('send', {}, { jobId: 'invoice', attempts: 5, backoff: { type: 'exponantial', delay: 1000 } });
  const first = new Worker('unknown', null, { ...real.queueOptions, autorun: false });
  const job = await first.getNextJob('token', { block: false });
  await expect(job!.moveToFailed(bounced, 'token')).rejects.toThrow('Unknown backoff strategy exponantial');
  expect(await queue.getJobState('invoice')).toBe('active');
  await first.close();

  // Expire the lock by hand and shorten the stalled check, to avoid waiting 30 s.
  await real.call('DEL', 'emq:unknown:invoice:lock');
  let runs = 1;
  const ended = Promise.withResolvers<string>();
  const worker = new Worker(
    'unknown',
    () => {
      runs += 1;
      throw bounced;
    },
    { ...real.queueOptions, lockDuration: 200, stalledInterval: 100 },
  );
  worker.on('error', () => {});
  worker.on('failed', (_, { message }) => ended.resolve(message));
  expect(await ended.promise).toBe('job stalled more than allowable limit');
  expect(runs).toBe(2);
  expect((await queue.getJob('invoice'))!.failedReason).toBe('job stalled more than allowable limit');
  await worker.close();
  await queue.close();
});

/** Puts real BullMQ queues into each state and diagnoses their snapshots. */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  DelayedError,
  FlowProducer,
  Queue,
  Worker,
  type JobsOptions,
  type Processor,
  type WorkerOptions,
} from 'bullmq';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { serialiseSnapshot, type Snapshot } from '../snapshot/schema.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { diagnoseSnapshot, takeSnapshot } from '../testing/take-snapshot.ts';

const PATIENCE = { timeout: 20_000, interval: 10 };

let real: RealRedis;
let queue: Queue;
const workers: Worker[] = [];

beforeEach(async () => {
  real = await RealRedis.start();
  queue = new Queue('mail', real.queueOptions);
  await queue.waitUntilReady();
});
afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.close(true)));
  await queue.close();
  await real.stop();
});

const succeed = async (): Promise<void> => {};
const fail = (): Promise<void> => Promise.reject(new Error('refused'));
const hang = (): Promise<void> => new Promise(() => {});

async function work(processor: Processor = succeed, options: Partial<WorkerOptions> = {}): Promise<Worker> {
  const worker = new Worker('mail', processor, { ...real.queueOptions, ...options }).on('error', () => {});
  workers.push(worker);
  await worker.waitUntilReady();
  await until(({ stalledCheckTtl }) => stalledCheckTtl !== -2);
  return worker;
}

function add(count: number, opts: JobsOptions = {}) {
  return queue.addBulk(Array.from({ length: count }, () => ({ name: 'email', data: {}, opts })));
}

function until(isReached: (snapshot: Snapshot) => boolean): Promise<Snapshot> {
  return vi.waitUntil(async () => {
    const snapshot = await takeSnapshot(real);
    return isReached(snapshot) && snapshot;
  }, PATIENCE);
}

/** Diagnoses a snapshot as if it had been taken this many ms after its last event, however busy this machine is. */
function diagnoseLater(snapshot: Snapshot, elapsed = 0): readonly Diagnosis[] {
  const now = (snapshot.events.newest ?? snapshot.now!) + elapsed;
  // Every test server has only just started.
  return diagnoseSnapshot({ ...snapshot, now }).filter(({ id }) => id !== 'recent-start');
}

const verdicts = (snapshot: Snapshot, elapsed = 0): string[] =>
  diagnoseLater(snapshot, elapsed).map(({ id, severity }) => `${severity}: ${id}`);
const diagnose = async (elapsed = 0): Promise<string[]> => verdicts(await takeSnapshot(real), elapsed);
const evidence = (snapshot: Snapshot): string => diagnoseSnapshot(snapshot)[0]!.evidence.join(' ');
const ago = (ms: number): JobsOptions => ({ timestamp: Date.now() - ms });

describe('limits', () => {
  test('a pause explains waiting and overdue jobs', async () => {
    await queue.pause();
    await add(3);
    await add(1, { delay: 1, timestamp: Date.now() - HOUR });
    expect(await diagnose()).toEqual(['problem: paused']);
    expect(await diagnose(HOUR)).toEqual(['problem: paused']);
  });

  test('the paused list of older versions', async () => {
    await add(3);
    await real.call('RENAME', 'emq:mail:wait', 'emq:mail:paused');
    expect((await diagnose())[0]).toBe('problem: left-in-paused');
    await real.call('SET', 'emq:mail:meta-paused', '1');
    expect(await diagnose()).toEqual(['problem: paused']);
  });

  test.each(['worker', 'global'])('a %s rate limit', async (kind) => {
    await add(5);
    if (kind === 'global') await queue.setGlobalRateLimit(2, HOUR);
    await work(succeed, kind === 'worker' ? { limiter: { max: 2, duration: HOUR } } : {});
    const snapshot = await until(({ keys }) => keys.completed.count === 2);
    const id = kind === 'global' ? 'rate-limit' : 'worker-rate-limit';
    expect(verdicts(snapshot)).toEqual([`warning: ${id}`]);
    // The same limit does no harm if it resets soon.
    expect(verdicts({ ...snapshot, limiterTtl: 30_000 })).toEqual([`note: ${id}`]);
    expect(verdicts({ ...snapshot, limiterTtl: 500 })).toEqual(['healthy: healthy', `note: ${id}`]);
  });

  test('a worker rate limit while slow jobs are active', async () => {
    await add(6);
    await work((job) => (job.id === '1' ? sleep(200) : hang()), {
      concurrency: 5,
      limiter: { max: 1, duration: HOUR },
    });
    await until(({ keys }) => keys.completed.count === 1);
    await sleep(100);
    await queue.removeRateLimitKey();
    await work(hang, { concurrency: 5, limiter: { max: 1, duration: HOUR } });
    expect(verdicts(await until(({ keys }) => keys.active.count === 1))).toEqual(['warning: worker-rate-limit']);
  });

  test('global concurrency is no problem while the queue keeps up', async () => {
    await queue.setGlobalConcurrency(1);
    await work((job) => (job.id === '4' ? hang() : succeed()));
    await add(5);
    const snapshot = await until(({ starts }) => starts.length === 4);
    expect(verdicts(snapshot)).toEqual(['healthy: healthy', 'note: concurrency']);
  });

  test.each([
    [MINUTE, 'note'],
    [HOUR, 'warning'],
    [Date.now(), 'problem'],
  ])('a manual rate limit of %i ms is a %s', async (duration, severity) => {
    await add(3);
    await work(
      async () => {
        await queue.rateLimit(duration);
        throw Worker.RateLimitError();
      },
      { limiter: { max: 100, duration: 1000 } },
    );
    expect(verdicts(await until(({ starts }) => !!starts[0]?.ended))).toEqual([`${severity}: rate-limit`]);
  });

  test('global concurrency, unless a stalled job holds the slot', async () => {
    await queue.setGlobalConcurrency(2);
    await add(5, ago(HOUR));
    await work(hang, { concurrency: 5 });
    expect(verdicts(await until(({ keys }) => keys.active.count === 2))).toEqual(['warning: concurrency']);
    await real.call('DEL', 'emq:mail:1:lock');
    expect(await diagnose()).toEqual(['problem: no-lock']);
  });
});

describe('workers', () => {
  test.each([{}, { priority: 3 }, { timestamp: 1e12 }])('no worker for jobs with %o', async (options) => {
    await add(3, options);
    expect(await diagnose()).toEqual(['problem: no-worker']);
  });

  test('suspicion grows after a worker stops', async () => {
    await (await work()).close();
    await add(3);
    expect(await diagnose()).toEqual(['note: no-worker']);
    expect(await diagnose(2000)).toEqual(['warning: no-worker']);
    expect(await diagnose(15_000)).toEqual(['problem: no-worker']);
  });

  test.each([0, HOUR])('overdue jobs, backdated by %i ms', async (age) => {
    await add(2, { delay: 20, timestamp: Date.now() - age });
    expect(verdicts(await until(({ dueCount }) => dueCount === 2), 2000)).toEqual(['problem: not-promoted']);
  });

  test('a worker whose clock is behind', async () => {
    await add(1, { delay: HOUR });
    await add(5);
    await work();
    const snapshot = await until(({ keys }) => keys.completed.count === 5);
    snapshot.keys.delayed.jobs[0]!.score = String((snapshot.now! - HOUR) * 4096);
    expect(verdicts({ ...snapshot, dueCount: 1 })[0]).toBe('problem: left-delayed');
  });

  test('a killed worker looks busy, then misses a renewal, then stalls its job', async () => {
    await add(3);
    const worker = await work(hang);
    const snapshot = await until(({ keys }) => keys.active.count === 1);
    await worker.close(true);
    expect(verdicts(snapshot)).toEqual(['inconclusive: inconclusive']);
    Object.assign(snapshot.keys.active.jobs[0]!, { lockTtl: 10_000, processedOn: snapshot.events.newest });
    expect(verdicts(snapshot, 20_000)).toEqual(['warning: lock-not-renewed']);
    await real.call('DEL', 'emq:mail:1:lock', 'emq:mail:stalled-check');
    expect(await diagnose(HOUR)).toEqual(['problem: no-lock']);
    await work(succeed, { stalledInterval: 50 });
    expect(verdicts(await until(({ keys }) => keys.completed.count === 3))).toEqual(['warning: recently-stalled']);
  });

  test('a short lock raises no alarm when its worker misses a stalled check', async () => {
    await add(1);
    await work(hang);
    const snapshot = await until(({ keys }) => keys.active.count === 1);
    snapshot.keys.active.jobs[0]!.lockTtl = 2700;
    expect(verdicts(snapshot, 27_000)).toEqual(['inconclusive: inconclusive']);
    expect(verdicts({ ...snapshot, stalledCheckTtl: -2 }, 90_000)).toEqual(['note: lock-not-renewed']);
  });

  test('overdue jobs behind a busy worker', async () => {
    await add(1);
    await work(hang);
    await until(({ keys }) => keys.active.count === 1);
    await add(2, { delay: 1 });
    const [diagnosis] = diagnoseLater(await until(({ dueCount }) => dueCount === 2), 30_000);
    expect(diagnosis?.title).toBe('Delayed jobs are overdue while the workers appear to be busy.');
  });

  test('repeated stalls explain the failures that they cause', async () => {
    await add(3);
    await work(hang, { concurrency: 10, lockDuration: 500, stalledInterval: 50, skipLockRenewal: true });
    const snapshot = await until(({ keys }) => keys.failed.count === 3);
    expect(verdicts(snapshot)).toEqual(['problem: recently-stalled']);
    expect(verdicts(snapshot, 20 * DAY)[0]).toBe('note: recently-stalled');
  });

  test('a stream of quick jobs that suddenly stops', async () => {
    await add(5);
    await work((job) => (job.id === '3' ? hang() : succeed()));
    const snapshot = await until(({ starts }) => starts.length === 3);
    expect(verdicts(snapshot, 15_000)).toEqual(['note: long-running']);
  });

  test('a hung handler', async () => {
    await add(3);
    await work(hang);
    const snapshot = await until(({ keys }) => keys.active.count === 1);
    expect(verdicts(snapshot, 60_000)).toEqual(['note: long-running']);
    expect(verdicts(snapshot, HOUR)).toEqual(['warning: long-running']);
    expect(verdicts(snapshot, DAY)).toEqual(['problem: long-running']);
  });

  test('progress is a sign of life', async () => {
    await add(1);
    await work((job) => job.updateProgress(5).then(hang));
    const snapshot = await until(({ keys }) => !!keys.active.jobs[0]?.progressAt);
    const [job] = snapshot.keys.active.jobs;
    job.processedOn = snapshot.starts[0].job.processedOn = snapshot.starts[0].at -= HOUR;
    expect(verdicts(snapshot, 10_000)).toEqual(['inconclusive: inconclusive']);
    expect(verdicts(snapshot, 10 * MINUTE)).toEqual(['warning: long-running']);
  });
});

describe('jobs', () => {
  describe.each([{ priority: 1 }, {}, { priority: 1, removeOnComplete: true }])(
    'starvation by jobs with %o',
    (urgent) => {
      test.each([
        [20_000, 'note'],
        [2 * MINUTE, 'warning'],
        [HOUR, 'problem'],
      ])('after %i ms is a %s', async (age, severity) => {
        await add(2, { priority: 10, timestamp: Date.now() - age });
        await add(2, urgent);
        await work((job) => (job.id === '70' ? hang() : add(1, urgent).then(succeed)));
        expect(verdicts(await until(({ starts }) => starts[0]?.job.id === '70'))).toEqual([`${severity}: starved`]);
      });
    },
  );

  test.each(['hash', 'entry', 'hash and entry'])('a scheduler that lost its job’s %s', async (lost) => {
    const job = await queue.upsertJobScheduler('digest', { pattern: '0 0 1 1 *' });
    expect(await diagnose()).toEqual(['note: no-recent-worker']);
    if (lost.includes('hash')) await real.call('DEL', `emq:mail:${job.id}`);
    if (lost.includes('entry')) await real.call('DEL', 'emq:mail:delayed');
    expect((await diagnose())[0]).toBe('problem: no-next-run');
    await real.call('DEL', `emq:mail:${job.id}`);
    await queue.upsertJobScheduler('digest', { pattern: '0 0 1 1 *' });
    expect(await diagnose()).toEqual(['note: no-recent-worker']);
  });

  test.each([{}, { removeOnFail: true }, { attempts: 2 }])('every job fails, with %o', async (options) => {
    await add(6, options);
    await work(fail);
    expect(verdicts(await until(({ keys }) => keys.wait.count + keys.active.count === 0))).toEqual([
      'problem: failing',
    ]);
  });

  test.each([
    [MINUTE, 'problem', 'failed.'],
    [6 * HOUR, 'warning', 'most recently 6 h ago.'],
    [20 * DAY, 'note', 'most recently 20 d'],
  ])('three failures %i ms ago are a %s', async (age, severity, title) => {
    await add(3);
    await work(fail);
    const [lead] = diagnoseLater(await until(({ keys }) => keys.failed.count === 3), age);
    expect(lead).toMatchObject({ id: 'failing', severity, title: expect.stringContaining(title) });
  });

  test('an old failure stays old after a bulk add', async () => {
    await work((job) => (job.id === '1' ? fail() : succeed()), { removeOnComplete: { count: 0 } });
    await add(21);
    await until(({ history }) => history!.replaceAll(/[^cf]/g, '').length === 21);
    await add(120, { delay: HOUR });
    await expect.poll(() => diagnose(), PATIENCE).toEqual(['healthy: healthy']);
    await add(600, { delay: HOUR });
    expect(await diagnose()).toEqual(['inconclusive: inconclusive']);
  });

  test('a retried job that has been waiting since before the sampled events', async () => {
    await add(1, { priority: 10 });
    await add(121);
    await work((job) => (job.id === '122' ? hang() : succeed()));
    await until(({ starts }) => starts[0]?.job.id === '122');
    await real.call('HSET', 'emq:mail:1', 'processedOn', String(Date.now() - HOUR), 'atm', '1');
    expect(await diagnose()).toEqual(['inconclusive: inconclusive']);
  });

  test('a burst of failures before the sampled events', async () => {
    await add(250);
    await work((job) => (Number(job.id) <= 120 ? fail() : succeed()), { removeOnComplete: { count: 0 } });
    const snapshot = await until(({ keys }) => keys.wait.count + keys.active.count === 0);
    // The rule assumes a steady rate, which a busy machine doesn't keep.
    const firstFailure = 2 * snapshot.events.oldest! - snapshot.events.newest!;
    expect(verdicts({ ...snapshot, recent: { ...snapshot.recent!, firstFailure } })[0]).toMatch(/earlier-failures/);
  });

  test('a scheduled job that fails among many that succeed', async () => {
    await work();
    const { id } = await queue.upsertJobScheduler('report', { every: DAY, startDate: Date.now() + HOUR });
    await add(30);
    await until(({ keys }) => keys.completed.count === 30);
    const next = Number(id.split(':').at(-1));
    const failRun = (daysAgo: number) =>
      real.call('ZADD', 'emq:mail:failed', String(next - daysAgo * DAY), `repeat:report:${next - daysAgo * DAY}`);
    await Promise.all([2, 3].map(failRun));
    expect(await diagnose()).toEqual(['healthy: healthy']);
    await failRun(1);
    expect(await diagnose()).toEqual(['warning: failing-scheduler']);
  });

  test('jobs that are postponed for ever', async () => {
    await add(12);
    await work(async (job, token) => {
      if (job.id === '1') return;
      await job.moveToDelayed(Date.now() + MINUTE, token);
      throw new DelayedError();
    });
    expect(verdicts(await until(({ keys }) => keys.delayed.count === 11))).toEqual(['note: postponed']);
  });

  test('results that fill the sample of events', async () => {
    await add(12);
    await work(async () => 'x'.repeat(200_000));
    expect(verdicts(await until(({ keys }) => keys.completed.count === 12))).toEqual(['healthy: healthy']);
  });

  test('adds that reuse the id of a finished job', async () => {
    await work();
    await add(1, { jobId: 'sync' });
    await until(({ keys }) => keys.completed.count === 1);
    await add(5, { jobId: 'sync' });
    expect(await diagnose()).toEqual(['warning: duplicate-adds']);
  });

  test.each([
    [0, 'warning: seconds-as-delay'],
    [DAY, 'note: no-recent-worker'],
  ])('a delay that is %i ms from the time in seconds', async (offset, verdict) => {
    await add(1, { delay: (Math.floor(Date.now() / 1000) | 1) + 60 + offset });
    expect((await diagnose())[0]).toBe(verdict);
  });

  test('a missing job hash', async () => {
    await add(2, { delay: HOUR });
    await real.call('DEL', 'emq:mail:2');
    expect((await diagnose())[0]).toBe('problem: no-hash');
  });

  test('a parent with a failed child', async () => {
    const flows = new FlowProducer(real.queueOptions);
    await flows.add({ name: 'parent', queueName: 'mail', children: [{ name: 'child', queueName: 'mail' }] });
    await flows.close();
    await work(fail);
    expect(verdicts(await until(({ keys }) => keys.failed.count === 1))[0]).toBe('warning: waiting-children');
  });
});

async function addParents(count: number, opts: JobsOptions = {}): Promise<void> {
  const flows = new FlowProducer(real.queueOptions);
  for (let i = 0; i < count; i++)
    await flows.add({ name: 'parent', queueName: 'mail', opts, children: [{ name: 'child', queueName: 'parts' }] });
  await flows.close();
  await add(2);
  await work();
  await until(({ keys }) => keys.completed.count === 2);
}

describe('parents whose children are in another queue', () => {
  test('cast doubt on a busy queue once they have waited long', async () => {
    await addParents(2, ago(DAY));
    expect(await diagnose()).toEqual(['note: waiting-children']);
  });

  test('are found blocked at the far end of the set too', async () => {
    await addParents(12);
    expect(await diagnose()).toEqual(['healthy: healthy']);
    const parts = new Worker('parts', null, real.queueOptions);
    workers.push(parts);
    for (let i = 0; i < 12; i++) {
      const child = await parts.getNextJob('token');
      if (i >= 6) await child.moveToFailed(new Error('refused'), 'token', false);
    }
    expect(await diagnose()).toEqual(['warning: waiting-children']);
  });
});

/** Renames the counters as those versions store them. */
async function useOldNames(id: string): Promise<void> {
  for (const [name, old] of Object.entries({ atm: 'attemptsMade', stc: 'stalledCounter' })) {
    const value = await real.call('HGET', `emq:mail:${id}`, name);
    if (value)
      await real.pipeline([
        ['HSET', `emq:mail:${id}`, old, String(value)],
        ['HDEL', `emq:mail:${id}`, name],
      ]);
  }
}
const removeBullMqKeys = () => real.call('DEL', 'emq:mail:meta', 'emq:mail:events', 'emq:mail:marker');

describe('Bull and older BullMQ', () => {
  test('jobs that failed by stalling, with and without events', async () => {
    await add(4);
    await work((job) => (job.id === '1' ? succeed() : hang()), {
      concurrency: 10,
      lockDuration: 500,
      stalledInterval: 50,
      skipLockRenewal: true,
    });
    await until(({ keys }) => keys.failed.count === 3);
    for (const id of '1234') await useOldNames(id);
    expect((await diagnose())[0]).toBe('problem: recently-stalled');
    await removeBullMqKeys();
    expect((await diagnose())[0]).toBe('problem: recently-stalled');
  });

  test('attempts that all fail and are retried, with and without events', async () => {
    await add(6, { attempts: 5, backoff: HOUR });
    await work(fail);
    await until(({ keys }) => keys.delayed.count === 6);
    for (const id of '123456') await useOldNames(id);
    expect((await diagnose())[0]).toBe('warning: failing');
    await removeBullMqKeys();
    expect((await diagnose())[0]).toBe('warning: failing');
  });

  test('Bull holds rate-limited jobs in delayed', async () => {
    await add(19, { delay: MINUTE });
    await removeBullMqKeys();
    await real.call('SET', 'emq:mail:limiter', '1', 'PX', '60000');
    expect((await diagnose())[0]).toBe('note: worker-rate-limit');
  });
});

describe('the server', () => {
  test('full memory', async () => {
    await add(3);
    await real.call('CONFIG', 'SET', 'maxmemory', '500kb');
    await expect(queue.add('email', {})).rejects.toThrow('OOM');
    expect(await diagnose()).toEqual(['problem: out-of-memory']);
  });

  test('eviction that has cost jobs their data', async () => {
    await work();
    await add(20);
    await add(2, { delay: HOUR });
    const snapshot = await until(({ keys }) => keys.completed.count === 20);
    snapshot.keys.delayed.jobs[0].missing = true;
    const full = { maxmemory: snapshot.info.used_memory, maxmemory_policy: 'allkeys-lru', evicted_keys: 90 };
    const text = serialiseSnapshot({ ...snapshot, info: { ...snapshot.info, ...full } });
    const [{ diagnoses, vitals }] = diagnoseText(text).subjects;
    expect(diagnoses[0]).toMatchObject({
      severity: 'problem',
      title: 'Redis is evicting keys, and jobs have lost their data.',
      fix: expect.stringContaining('noeviction'),
    });
    expect(diagnoses[0].evidence.join(' ')).toMatch(/90 keys.*`21`.*allkeys-lru/);
    expect(vitals[3]).toMatchObject({ state: 'worrying', value: 'The queue lists jobs whose data is gone' });
  });

  test('an eviction policy and many finished jobs', async () => {
    await work();
    await real.call('EVAL', 'for i = 1, 1e5 do redis.call("ZADD", KEYS[1], i, i) end', '1', 'emq:mail:completed');
    await real.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
    expect(await diagnose()).toEqual(['warning: eviction-policy', 'warning: finished-jobs']);
  });

  test.each([
    ['mails', 'emq'],
    ['mail', 'bull'],
  ])('the name %s with the prefix %s suggests the real queue', async (name, prefix) => {
    await add(2000);
    const snapshot = await takeSnapshot(real, name, prefix);
    expect(verdicts(snapshot)).toEqual(['problem: not-found']);
    expect(evidence(snapshot)).toMatch(/`emq:mail`.*only part/);
  });

  test('a queue that was never used points to other databases', async () => {
    await real.pipeline([
      ['SELECT', '3'],
      ['SET', 'emq:mail:id', '1'],
      ['SELECT', '0'],
    ]);
    const snapshot = await until(({ hasMeta }) => hasMeta);
    expect(verdicts(snapshot)).toEqual(['warning: not-found']);
    expect(evidence(snapshot)).toContain('database 3');
  });

  test.each(['wait', 'prioritized', 'meta', 'events', 'repeat', '1'])('the key %s has the wrong type', async (key) => {
    await add(1);
    await real.call('SET', `emq:mail:${key}`, 'text');
    expect(await diagnose()).toEqual(['problem: wrong-type']);
  });

  test.each([
    ['~emq:mail:* -@dangerous -scan -@write', ['problem: no-worker', 'note: info-denied']],
    ['~* -time', ['problem: no-worker', 'note: timing-unknown']],
    ['~emq:mail:meta', ['warning: unreadable']],
  ])('a user restricted to %s', async (rules, expected) => {
    await add(1);
    await real.call('ACL', 'SETUSER', 'reader', 'on', 'nopass', '+@all', ...rules.split(' '));
    await real.call('AUTH', 'reader', 'any');
    expect(await diagnose()).toEqual(expected);
  });
});

describe('a healthy queue', () => {
  test('is idle, which proves nothing, after a scheduler reaches its limit', async () => {
    await queue.upsertJobScheduler('twice', { every: 50, limit: 2 });
    await add(1, { delay: HOUR });
    await work();
    expect(verdicts(await until(({ keys }) => keys.completed.count === 2), HOUR / 2)).toEqual([
      'inconclusive: inconclusive',
      'note: ended-scheduler',
    ]);
  });

  test('has parents waiting while their children run', async () => {
    const flows = new FlowProducer(real.queueOptions);
    const children = ['first', 'second'].map((name) => ({ name, queueName: 'mail' }));
    await flows.add({ name: 'parent', queueName: 'mail', children });
    await flows.close();
    await work((job) => (job.name === 'first' ? succeed() : hang()));
    expect(verdicts(await until(({ starts }) => starts.length === 2))).toEqual(['healthy: healthy']);
  });

  const LOADS: Record<string, (round: number) => Promise<unknown> | false> = {
    'a draining backlog': (round) => round === 0 && Promise.all([9, 5, 0].map((priority) => add(150, { priority }))),
    'mixed priorities': (round) => add(2, { priority: round % 4, removeOnComplete: round % 3 === 0 }),
    retries: (round) => add(1, round % 2 ? { attempts: 2, backoff: 10, priority: 2 } : {}),
    'promoted old jobs': (round) => add(2, { priority: round % 3, timestamp: Date.now() - HOUR, delay: HOUR + 10 }),
    schedulers: (round) => round < 3 && queue.upsertJobScheduler(`tick${round}`, { every: 40 }),
    'generous global limits': () =>
      Promise.all([queue.setGlobalConcurrency(50), queue.setGlobalRateLimit(1e5, HOUR), add(2)]),
    'a generous worker limiter': () => add(1),
  };

  test.each(Object.entries(LOADS))('raises no alarm with %s', async (name, produce) => {
    await work((job) => (job.opts.attempts === 2 && job.attemptsMade === 0 ? fail() : sleep(4)), {
      concurrency: 4,
      ...(name.includes('limiter') && { limiter: { max: 1e5, duration: HOUR } }),
    });
    const seen = new Set<string>();
    for (let round = 0; round < 80; round += 1) {
      await produce(round);
      await sleep(round % 8);
      for (const verdict of await diagnose()) seen.add(verdict);
    }
    expect([...seen].filter((verdict) => /^(?:problem|warning)/.test(verdict))).toEqual([]);
    expect(seen).toContain('healthy: healthy');
  });
});

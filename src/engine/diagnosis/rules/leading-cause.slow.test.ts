/** Live queues whose cause is easily mistaken for a missing worker or for no fault, on each version of BullMQ. */
import type { JobsOptions, Processor, Queue, WorkerOptions } from 'bullmq';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { DAY, HOUR, MINUTE, SECOND } from '#lib/time.ts';
import { Deployment } from '#tests/helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '#tests/helpers/lived-in-queue.ts';
import type { RealRedis } from '#tests/helpers/real-redis.ts';
import { isAlarm } from '../diagnosis.ts';
import { serialiseSnapshot, type Snapshot } from '../snapshot/schema.ts';
import { diagnoseText, exchange } from '../testing/diagnose-text.ts';
import { shareEverything, shareText } from '../testing/share-text.ts';
import { takeSnapshot } from '../testing/take-snapshot.ts';

const CHECK_FOR_WORKER = /(?:check|make sure) that a worker|no worker running|no recent sign of a worker/i;
const EMAIL = 'ada@example.com';

const throttle = (ttl: number): JobsOptions => ({ deduplication: { id: EMAIL, ttl } });
const succeed = async (): Promise<void> => {};
const hang = (): Promise<void> => new Promise(() => {});

/** The text of a snapshot as if it had been taken later. Every test server has only just started, so it ages too. */
const later = (snapshot: Snapshot, elapsed = 3 * MINUTE): string =>
  serialiseSnapshot({
    ...snapshot,
    now: snapshot.now + elapsed,
    info: { ...snapshot.info, uptime_in_seconds: DAY / SECOND },
  });
const diagnose = (text: string) => diagnoseText(text).subjects[0];
const advice = (text: string) => JSON.stringify([diagnose(text).diagnoses, diagnose(text).notRuledOut]);
const verdicts = (text: string): string[] => diagnose(text).diagnoses.map(({ id, severity }) => `${severity}: ${id}`);

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq, version }) => {
  let app: Deployment;
  let real: RealRedis;
  let queue: Queue;

  beforeEach(async () => {
    app = new Deployment();
    app.bullmq = bullmq;
    real = await app.server();
    queue = app.queue({ path: real.socketPath });
    await queue.waitUntilReady();
  });
  afterEach(() => app.close());

  function until(isReached: (snapshot: Snapshot) => boolean = () => true): Promise<Snapshot> {
    return vi.waitUntil(
      async () => {
        const snapshot = await takeSnapshot(real, 'mail', 'bull');
        return isReached(snapshot) && snapshot;
      },
      { timeout: 20_000, interval: 10 },
    );
  }

  async function work(processor: Processor = succeed, options: Partial<WorkerOptions> = {}) {
    const worker = new bullmq.Worker('mail', processor, { connection: { path: real.socketPath }, ...options });
    app.own(worker, () => worker.close(true));
    await worker.waitUntilReady();
    await until(({ stalledCheckTtl }) => stalledCheckTtl !== -2);
    return worker;
  }

  async function add(count: number, options: JobsOptions = {}): Promise<void> {
    for (let i = 0; i < count; i++) await queue.add('email', {}, options);
  }

  const paste = async (line: string) => exchange(line, await real.call(...line.split(' ')));

  const BEHIND = [
    { kind: 'delayed', enqueue: () => add(1, { delay: 1 }) },
    { kind: 'scheduled', enqueue: () => queue.upsertJobScheduler('tick', { pattern: '* * * * * *' }) },
    { kind: 'waiting', enqueue: () => add(1) },
    { kind: 'prioritised', enqueue: () => add(1, { priority: 5 }) },
  ];
  const untilIdle = () => until(({ keys }) => keys.wait.count + keys.active.count === 0);
  const untilRunnable = () => until(({ keys, dueCount }) => dueCount + keys.wait.count + keys.prioritized.count > 0);

  async function occupyWorker(processor: Processor = hang): Promise<void> {
    await add(1);
    await work(processor);
    await until(({ keys }) => keys.active.count === 1);
  }

  describe.each(BEHIND)('a $kind job', ({ enqueue }) => {
    test('behind a hung job is blamed on that job', async () => {
      await occupyWorker();
      await enqueue();
      const snapshot = await untilRunnable();
      for (const stalledCheckTtl of [snapshot.stalledCheckTtl, -2])
        for (const elapsed of [3 * MINUTE, HOUR]) {
          const { diagnoses, vitals, notRuledOut } = diagnose(later({ ...snapshot, stalledCheckTtl }, elapsed));
          expect(diagnoses).toMatchObject([{ id: 'long-running', jobIds: ['1'] }]);
          expect(JSON.stringify([diagnoses, vitals, notRuledOut])).not.toMatch(CHECK_FOR_WORKER);
        }
    });

    test('behind a job that reports progress isn’t blamed on a missing worker', async () => {
      await occupyWorker((job) => job.updateProgress(1).then(hang));
      await until(({ keys }) => keys.active.jobs[0].hasProgress);
      await enqueue();
      const snapshot = await untilRunnable();
      snapshot.keys.active.jobs[0].progressAt = snapshot.now + 3 * MINUTE;
      const { diagnoses } = diagnose(later(snapshot));
      expect(diagnoses.map(({ id }) => id)).toContain('backlog');
      expect(JSON.stringify(diagnoses)).not.toMatch(CHECK_FOR_WORKER);
    });

    test('without a worker says so', async () => {
      await enqueue();
      const [lead] = diagnose(later(await untilRunnable())).diagnoses;
      expect(lead).toMatchObject({ severity: 'problem', fix: expect.stringMatching(CHECK_FOR_WORKER) });
    });

    test.each([
      ['worker-rate-limit', HOUR],
      ['worker-rate-limit', MINUTE],
      ['rate-limit', HOUR],
      ['rate-limit', MINUTE],
    ])('is blamed on a %s that resets in %i ms, with or without stalled-check', async (id, duration) => {
      if (id === 'rate-limit') await queue.setGlobalRateLimit(2, duration);
      await add(2);
      await work(succeed, id === 'rate-limit' ? {} : { limiter: { max: 2, duration } });
      await until(({ keys }) => keys.completed.count === 2);
      await enqueue();
      const snapshot = await untilRunnable();
      const [lead, ...others] = diagnose(later(snapshot)).diagnoses;
      expect([lead.id, lead.caveat, others]).toEqual([id, undefined, []]);
      expect(diagnose(later({ ...snapshot, stalledCheckTtl: -2 })).diagnoses).toMatchObject([
        { ...lead, caveat: expect.stringContaining('can’t confirm that a worker is running') },
        { id: 'no-recent-worker', severity: 'note' },
      ]);
    });
  });

  test('a hung job leads when it fills the global concurrency limit', async () => {
    await queue.setGlobalConcurrency(1);
    await occupyWorker();
    await add(1, { delay: 1 });
    await add(1);
    const snapshot = await until(({ dueCount }) => dueCount === 1);
    expect(verdicts(later(snapshot))).toEqual(['warning: long-running']);
  });

  test('a stalled job beside a locked one isn’t blamed on a missing worker', async () => {
    await add(2);
    await work(hang, { concurrency: 2 });
    await until(({ keys }) => keys.active.count === 2);
    await real.call('DEL', 'bull:mail:1:lock');
    const [lead] = diagnose(later(await until())).diagnoses;
    expect(lead).toMatchObject({ id: 'no-lock', fix: expect.not.stringMatching(CHECK_FOR_WORKER) });
  });

  test('pasted replies advise checking for a worker only if nothing shows a lock', async () => {
    await occupyWorker();
    await add(1, { delay: 1 });
    const snapshot = await untilRunnable();
    const time = exchange('TIME', [String(Math.floor((snapshot.now + 3 * MINUTE) / SECOND)), '0']);
    const overdue = time + (await paste('ZRANGE bull:mail:delayed 0 -1 WITHSCORES'));
    expect(advice(overdue)).toMatch(CHECK_FOR_WORKER);
    expect(advice(overdue + (await paste('PTTL bull:mail:1:lock')))).not.toMatch(CHECK_FOR_WORKER);
    expect(verdicts(`${later(snapshot)}\n${overdue}`)).toEqual(['warning: long-running']);
  });

  test('a worker that has stopped is reported once its limit no longer applies', async () => {
    await add(20);
    const worker = await work(succeed, { limiter: { max: 2, duration: HOUR } });
    await until(({ keys }) => keys.completed.count === 2);
    await worker.close();
    await real.call('DEL', 'bull:mail:stalled-check');
    expect(verdicts(later(await until()))).toEqual(['warning: worker-rate-limit', 'note: no-recent-worker']);
    await queue.setGlobalRateLimit(100, HOUR);
    expect(verdicts(later(await until()))).toEqual(['problem: no-worker']);
  });

  describe('deduplication', () => {
    test.each([
      ['a long TTL', throttle(HOUR), '`ttl` has'],
      ['the long TTL of a removed job', { ...throttle(HOUR), removeOnComplete: true }, '`ttl` has'],
      ['a job that is delayed for a day', { delay: DAY, deduplication: { id: EMAIL } }, 'delayed for another 23 h'],
    ])('through %s leads and names the job, until its key is removed', async (_, options, reason) => {
      await work();
      await add(1, { ...options, jobId: 'invoice-for-ada' });
      await add(9, options);
      const text = later(await untilIdle());
      const [lead] = diagnose(text).diagnoses;
      expect(lead).toMatchObject({ id: 'deduplicated-adds', severity: 'warning' });
      expect(lead.title).toContain('`invoice-for-ada`');
      expect(lead.evidence).toEqual(
        expect.arrayContaining([expect.stringContaining('last 9 adds'), expect.stringContaining(reason)]),
      );
      expect(text).not.toContain(EMAIL);
      expect(await shareEverything(text, true)).not.toContain('for-ada');
      expect(verdicts(await shareText(text, 'paste', true))).toEqual(['warning: deduplicated-adds']);

      await queue.removeDeduplicationKey(EMAIL);
      expect(verdicts(later(await until()))).toEqual(['inconclusive: inconclusive']);
    });

    test('leads although a scheduler’s jobs still run', async () => {
      await work();
      await add(5, throttle(HOUR));
      await queue.upsertJobScheduler('tick', { every: HOUR });
      const snapshot = await until(({ keys }) => keys.completed.count === 2);
      expect(verdicts(later(snapshot))).toEqual(['warning: deduplicated-adds']);
    });

    test('says which versions release the id of a job that was deleted by hand', async () => {
      await work();
      await add(5, { delay: MINUTE, deduplication: { id: EMAIL } });
      await real.call('DEL', 'bull:mail:delayed', 'bull:mail:1');
      const [lead] = diagnose(later(await until())).diagnoses;
      expect(lead.title).toContain('may still be dropping');
      expect(lead.evidence.join(' ')).toContain('BullMQ releases the id on the next add');
      await add(1, { delay: MINUTE, deduplication: { id: EMAIL } });
      const isReleased = !version.startsWith('5');
      expect(await queue.getDelayedCount()).toBe(isReleased ? 1 : 0);
      expect(diagnose(later(await until())).diagnoses[0].id === 'deduplicated-adds').toBe(!isReleased);
    });

    test('is found from debounced events alone, which older versions emit', async () => {
      await work();
      await add(1, throttle(HOUR));
      for (let i = 0; i < 3; i++)
        await real.call('XADD', 'bull:mail:events', '*', 'event', 'debounced', 'jobId', '1', 'debounceId', EMAIL);
      expect(verdicts(later(await untilIdle()))).toEqual(['warning: deduplicated-adds']);
    });

    test('isn’t blamed when the job that holds the id has no worker, or has hung', async () => {
      await add(5, { deduplication: { id: EMAIL } });
      expect(verdicts(later(await until()))).toEqual(['problem: no-worker']);
      await work(hang);
      expect(verdicts(later(await until(({ keys }) => keys.active.count === 1)))).toEqual(['note: long-running']);
    });

    const HARMLESS: [string, JobsOptions][] = [
      ['a short throttle', throttle(30 * SECOND)],
      ['a long debounce', { delay: HOUR, deduplication: { id: EMAIL, ttl: HOUR, extend: true, replace: true } }],
    ];
    if (version === 'latest')
      HARMLESS.push(['rescheduling', { delay: HOUR, deduplication: { id: EMAIL, reschedule: true } } as JobsOptions]);

    test.each(HARMLESS)('through %s raises no alarm', async (_, options) => {
      await work();
      await add(10, options);
      const { diagnoses } = diagnose(later(await untilIdle(), 0));
      expect(diagnoses.filter((found) => isAlarm(found) || found.id === 'deduplicated-adds')).toEqual([]);
    });

    test('that keeps the last add while a job is active isn’t blamed once that add runs', async () => {
      const options = { deduplication: { id: EMAIL, keepLastIfActive: true } };
      await add(1, options);
      await work((job) => (job.id === '1' ? add(5, options) : hang()));
      expect(verdicts(later(await until(({ starts }) => starts.length === 2)))).toEqual(['note: long-running']);
    });
  });
});

/** Runs the listing of the note on rate limits, with work that arrives at awkward moments. */
import { describe, expect, test } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { findRegions } from '#course/lesson/code/example-source.ts';
import { MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { runCode } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const NOTE = ADVICE_TEXT.get('note rate-limit-429');
const [LISTING] = findRegions(readMarkedExample('pause-on-429'), 'shown');

const campaign = (size, opts) => Array.from({ length: size }, (_, n) => ({ name: 'offer', data: { to: n }, opts }));
const countBusiestMinute = (sent) =>
  Math.max(...sent.map((first) => sent.filter(({ at }) => at >= first.at && at < first.at + MINUTE).length));

describe.each(BULLMQ_VERSIONS)('on BullMQ $version', ({ bullmq }) => {
  /** Runs the listing in two workers. `refuse` returns the headers of a 429, or nothing to accept the request. */
  async function startService(refuse = () => undefined) {
    const { redis, own } = startOnFakeClock();
    const { connection } = redis;
    const queue = own(new bullmq.Queue('mail', { connection }));
    const began = Date.now();
    const sent = [];
    async function callApi({ to } = {}) {
      const at = Date.now() - began;
      const refusal = await refuse(to, at);
      if (!refusal) sent.push({ to, at });
      return { ok: !refusal, status: refusal ? 429 : 200, headers: new Headers(refusal || {}) };
    }
    for (let n = 0; n < 2; n++) {
      own(await runCode(`${LISTING}\nreturn worker;`, { ...bullmq, queue, connection, callApi }));
    }
    return { queue, sent };
  }

  test.each([0, 1990, 54_000, 59_990])(
    'fewer than 100 jobs start in any minute when a campaign arrives after %i ms',
    async (arrival) => {
      const { queue, sent } = await startService();
      await queue.add('first', {});
      await tick(arrival);
      await queue.addBulk(campaign(210));
      await tick(70_000);
      expect(countBusiestMinute(sent)).toBeGreaterThan(85);
      expect(countBusiestMinute(sent)).toBeLessThan(100);
    },
  );

  test('a limit of 100 a minute lets 199 start within one minute', async () => {
    const { queue, sent } = await startService();
    await queue.setGlobalRateLimit(100, MINUTE);
    await queue.add('first', {});
    await tick(54_000);
    await queue.addBulk(campaign(210));
    await tick(20_000);
    expect(countBusiestMinute(sent)).toBe(199);
  });

  test.each([1, 1000, 1990, 9000])('an urgent job that is added %i ms into a campaign waits one window', async (at) => {
    const { queue, sent } = await startService();
    await queue.addBulk(campaign(110, { priority: 10 }));
    await tick(at);
    await queue.add('code', { to: 'urgent' }, { priority: 1 });
    await tick(2050);
    expect(sent.map(({ to }) => to)).toContain('urgent');
  });

  test('a burst of 20 takes between 12 and 15 seconds', async () => {
    const { queue, sent } = await startService();
    await queue.addBulk(campaign(20));
    await tick(15_000);
    expect(sent[19].at).toBeGreaterThanOrEqual(12_000);
  });

  test('a 429 that concerns one recipient fails that job without pausing the queue', async () => {
    const { queue, sent } = await startService((to) => to === 'full' && { 'limit-scope': 'recipient' });
    const job = await queue.add('first', { to: 'full' });
    await queue.addBulk(campaign(50));
    await tick(35_000);
    expect([sent.length, await job.getState()]).toEqual([50, 'failed']);
  });

  test.each([
    ['2', 0],
    ['1.1', 1],
    ['120', 1],
    ['Wed, 21 Oct 2026 07:28:00 GMT', 1],
  ])('a job that always gets Retry-After: %s, with priority %i, lets the others be sent', async (wait, priority) => {
    const { queue, sent } = await startService((to) => to === 'full' && { 'retry-after': wait });
    await queue.add('first', { to: 'full' }, { priority });
    await queue.addBulk(campaign(50, { priority: priority * 10 }));
    await tick(5 * (Number(wait) || 30) * 1000 + MINUTE);
    expect([sent.length, await queue.getFailedCount()]).toEqual([50, 0]);
  });

  test('no job fails when everyone gets a 429 for three minutes', async () => {
    const { queue, sent } = await startService((_, at) => at < 3 * MINUTE && { 'retry-after': '2' });
    await queue.addBulk(campaign(51));
    await tick(4 * MINUTE);
    expect([sent.length, await queue.getFailedCount()]).toEqual([51, 0]);
  });

  test('a later rateLimit() replaces a longer pause', async () => {
    expect(NOTE).toContain('replaces the pause, even with a shorter one');
    const { queue, sent } = await startService();
    await queue.rateLimit(20_000);
    await queue.rateLimit(1000);
    await queue.add('first', {});
    await tick(2000);
    expect(sent).toHaveLength(1);
  });
});

test('on BullMQ 5, a worker whose limiter still lasts a minute ignores the shorter global window', async () => {
  expect(NOTE).toContain('change both to the same duration');
  const { Queue, Worker } = BULLMQ_VERSIONS[1].bullmq;
  const { redis, own } = startOnFakeClock();
  const queue = own(new Queue('mail', { connection: redis.connection }));
  await queue.setGlobalRateLimit(3, 2000);
  await queue.addBulk(campaign(20));
  own(new Worker('mail', async () => {}, { connection: redis.connection, limiter: { max: 100, duration: MINUTE } }));
  await tick(12_000);
  expect(await queue.getCompletedCount()).toBe(3);
});

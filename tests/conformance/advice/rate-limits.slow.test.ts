/** Runs the listing of the note on rate limits, with work that arrives at awkward moments. */
import axios from 'axios';
import { describe, expect, test } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { findRegions } from '#course/lesson/code/example-source.ts';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadFunction, runCode } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const NOTE = ADVICE_TEXT.get('note rate-limit-429');
const [LISTING] = findRegions(readMarkedExample('pause-on-429'), 'shown');

const campaign = (size, opts) => Array.from({ length: size }, (_, n) => ({ name: 'offer', data: { to: n }, opts }));
const countBusiestMinute = (sent) =>
  Math.max(...sent.map((first) => sent.filter(({ at }) => at >= first.at && at < first.at + MINUTE).length));

const inOneHour = () => new Date(Date.now() + HOUR).toUTCString();
const alwaysRefuse = () => new Response(null, { status: 429, headers: { 'retry-after': '10' } });
const withFetch = (fetch) => fetch();
const withAxios = (config) => (fetch) =>
  axios.get('http://127.0.0.1/', { adapter: 'fetch', env: { fetch }, ...config });

describe.each(BULLMQ_VERSIONS)('on BullMQ $version', ({ bullmq }) => {
  /**
   * Runs the listing in two workers.
   * @param refuse returns the headers of a 429, with any other `status` among them, or nothing to accept the request
   * @param client calls the mock API with an HTTP client
   */
  async function startService(refuse = () => undefined, client = withFetch) {
    const { redis, own } = startOnFakeClock();
    const { connection } = redis;
    const queue = own(new bullmq.Queue('mail', { connection }));
    const began = Date.now();
    const sent = [];
    async function respond(to) {
      const at = Date.now() - began;
      const refusal = await refuse(to, at);
      if (!refusal) sent.push({ to, at });
      const { status = 429, ...headers } = refusal || { status: 200 };
      return new Response(null, { status, headers });
    }
    const callApi = ({ to } = {}) => client(() => respond(to));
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

  test('a burst of 20 takes 12 seconds', async () => {
    expect(NOTE).toContain('a burst of 20 takes 12 seconds');
    const { queue, sent } = await startService();
    await queue.addBulk(campaign(20));
    await tick(15_000);
    expect(sent[19].at).toBeGreaterThanOrEqual(12_000);
    expect(sent[19].at).toBeLessThan(12_500);
  });

  test('a 429 that concerns one recipient fails that job without pausing the queue', async () => {
    const { queue, sent } = await startService((to) => to === 'full' && { 'limit-scope': 'recipient' });
    const job = await queue.add('first', { to: 'full' });
    await queue.addBulk(campaign(50));
    await tick(35_000);
    expect([sent.length, await job.getState()]).toEqual([50, 'failed']);
  });

  test.each([
    ['the default options', 'failed', {}],
    ['attempts and no backoff', 'failed', { attempts: 3 }],
    ['a backoff that is too short', 'failed', { attempts: 3, backoff: 5000 }],
    ['a backoff that outlasts the limit', 'completed', { attempts: 3, backoff: 2 * MINUTE }],
  ])('when one recipient is limited for a minute, a job with %s is %s', async (_, state, opts) => {
    expect(NOTE).toContain('needs `attempts`, and a `backoff` that outlasts the limit');
    const { queue } = await startService((_to, at) => at < MINUTE && { 'limit-scope': 'recipient' });
    const job = await queue.add('first', {}, opts);
    await tick(3 * MINUTE);
    expect(await job.getState()).toBe(state);
  });

  test('one customer’s webhook delays the others if a 429 pauses the queue, but not if it is an ordinary error', async () => {
    expect(NOTE).toContain('only if every job in it calls the same API');
    // The listing throws an ordinary error for this header, which a webhook's endpoint never sends.
    let headers = { 'retry-after': '10' };
    const { queue, sent } = await startService((to) => to === 'full' && headers);
    async function isOtherCustomerPrompt() {
      const job = await queue.add('webhook', { to: 'full' }, { attempts: 2, backoff: HOUR });
      await tick(100);
      const before = sent.length;
      await queue.add('webhook', { to: 'other' });
      await tick(100);
      await job.remove();
      return sent.length > before;
    }
    expect(await isOtherCustomerPrompt()).toBe(false);
    await tick(MINUTE);
    headers = { ...headers, 'limit-scope': 'recipient' };
    expect(await isOtherCustomerPrompt()).toBe(true);
  });

  test.each([
    ['fetch', withFetch],
    ['axios', withAxios()],
    ['axios and validateStatus: null', withAxios({ validateStatus: null })],
  ])('with %s, a request that succeeds is sent once', async (_, client) => {
    const { queue, sent } = await startService(undefined, client);
    const job = await queue.add('first', {}, { attempts: 5 });
    await tick(10_000);
    expect([sent.length, await job.getState()]).toEqual([1, 'completed']);
  });

  test.each([
    ['fails the job by default', undefined, 'failed'],
    ['pauses the queue if validateStatus is null', { validateStatus: null }, 'waiting'],
  ])('with axios, a 429 %s', async (_, config, state) => {
    expect(NOTE).toContain('With axios, pass `validateStatus: null`');
    const { queue } = await startService(() => ({ 'retry-after': '60' }), withAxios(config));
    const job = await queue.add('first', {});
    await tick(50_000);
    expect([await job.getState(), (await queue.getRateLimitTtl()) > 0]).toEqual([state, state === 'waiting']);
  });

  test.each([
    ['an hour after four short pauses', { 'retry-after': '1' }, HOUR],
    ['a day after four server errors', { status: 500 }, DAY],
  ])('a job that is told to wait %s is postponed for only 50 minutes more', async (_, refusal, pause) => {
    const refusals = [...Array(4).fill(refusal), { 'retry-after': String(pause / 1000) }];
    const { queue } = await startService(() => refusals.shift());
    const { id } = await queue.add('first', {}, { attempts: 5, backoff: 100 });
    await tick(MINUTE);
    expect((await queue.getJob(id)).delay).toBe(pause + 50 * MINUTE);
  });

  test.each([
    ['a date', HOUR, inOneHour],
    ['a number of seconds', 90_000, () => '90'],
    ['a date without a zone', 30_000, () => inOneHour().replace(' GMT', '')],
    ['a date that has passed', 30_000, () => new Date(0).toUTCString()],
    ['a date that can’t be read', 30_000, () => 'soon GMT'],
    ['missing', 30_000, () => undefined],
  ])('if Retry-After is %s, the queue pauses for %i ms', async (_, pause, header) => {
    const { queue } = await startService(() => (header() ? { 'retry-after': header() } : {}));
    await queue.add('first', {});
    await tick(1000);
    expect(await queue.getRateLimitTtl()).toBeGreaterThanOrEqual(pause - 2000);
    expect(await queue.getRateLimitTtl()).toBeLessThanOrEqual(pause);
  });

  test('later jobs overtake a postponed job', async () => {
    const { queue, sent } = await startService((to, at) => to === 'first' && at < 9000 && { 'retry-after': '2' });
    await queue.add('offer', { to: 'first' });
    await tick(9000);
    await queue.add('offer', { to: 'later' });
    await tick(MINUTE);
    expect(sent.map(({ to }) => to)).toEqual(['later', 'first']);
  });

  test('five jobs that are always refused pause the queue less and less often', async () => {
    const refusedAt = [];
    const { queue } = await startService((_, at) => refusedAt.push(at) && { 'retry-after': '2' });
    await queue.addBulk(campaign(5));
    await tick(20 * MINUTE);
    const [first, second, , last] = [0, 1, 2, 3].map(
      (period) => refusedAt.filter((at) => Math.floor(at / (5 * MINUTE)) === period).length,
    );
    expect(second).toBeLessThan(first);
    expect(last).toBeLessThan(second);
    expect(last).toBeGreaterThan(0);
    expect(last * 2000).toBeLessThan((5 * MINUTE) / 4);
  });

  test.each([
    ['stays where it is', 'failed', false],
    ['moves after each 429', 'delayed', true],
  ])('a refused job whose deadline %s ends up %s', async (_, state, movesDeadline) => {
    expect(ADVICE_TEXT.get('note skip-late-job')).toContain('only when the work’s real due time changes');
    const { redis, own } = startOnFakeClock();
    const queue = own(new bullmq.Queue('mail', { connection: redis.connection }));
    const send = loadFunction(LISTING, 'handler', { ...bullmq, queue, callApi: alwaysRefuse });
    async function handler(job, token) {
      if (Date.now() > job.data.deadline) throw new bullmq.UnrecoverableError('too late');
      if (movesDeadline) await job.updateData({ deadline: Date.now() + 10 * MINUTE });
      await send(job, token);
    }
    await queue.setGlobalRateLimit(3, 2000);
    own(new bullmq.Worker('mail', handler, { connection: redis.connection }));
    const job = await queue.add('code', { deadline: Date.now() + 10 * MINUTE });
    await tick(20 * MINUTE);
    expect(await job.getState()).toBe(state);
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

import { runSource } from '#engine/runtime/testing/run-source.ts';
import { describe, expect, test } from 'vitest';

/** Checks the advice in content/production/starvation.mdx and capacity.mdx with BullMQ on the lab's virtual clock. */

const PRELUDE = `
  import { Queue, Worker } from 'bullmq';
  import { setTimeout as sleep } from 'node:timers/promises';
  const queue = new Queue('mail', { connection: {} });
  const work = (handler, options) => new Worker('mail', handler, { connection: {}, ...options });
  const add = (length) => queue.addBulk(Array.from({ length }, () => ({ name: 'job' })));
  const logSecond = () => console.log(Math.floor(performance.now() / 1000));
  const takeASecond = async () => { logSecond(); await sleep(1000); };
  const logName = async (job) => console.log(job.name);
`;

async function output(source: string): Promise<string> {
  const { printed, errors } = await runSource(PRELUDE + source, { duration: 30_000 });
  expect(errors).toEqual([]);
  return printed.join(' ');
}

describe('ageing', () => {
  test('fails once the priority passes its limit', async () => {
    const printed = await output(`
      console.log((await queue.add('last', {}, { priority: 2_097_151 })).name);
      await queue.add('over', {}, { priority: 2_097_152 }).catch((error) => console.log(error.message));`);
    expect(printed).toBe('last Priority should be between 0 and 2097151');
  });

  test('is overtaken by jobs with no priority or a small fixed one', async () => {
    const printed = await output(`
      await queue.add('aged', {}, { priority: 500 });
      await queue.upsertJobScheduler('fixed', { every: 60_000 }, { opts: { priority: 10 } });
      await queue.add('none', {});
      work(logName);`);
    expect(printed).toBe('none fixed aged');
  });

  test('puts a retry ahead of newer jobs', async () => {
    const printed = await output(`
      await queue.add('old', {}, { priority: 500, attempts: 2 });
      await queue.add('new', {}, { priority: 501 });
      work(async (job) => { console.log(job.name); throw new Error('down'); });`);
    expect(printed).toBe('old old new');
  });
});

describe('start times of four one-second jobs', () => {
  const limiter = 'limiter: { max: 2, duration: 10_000 }';
  test.each([
    ['one worker', '', [''], '0 1 2 3'],
    ['a higher concurrency', '', ['concurrency: 4'], '0 0 0 0'],
    ['two workers with a concurrency of 1', '', ['concurrency: 1', 'concurrency: 1'], '0 0 1 1'],
    ['a global concurrency of 1', 'await queue.setGlobalConcurrency(1);', ['', 'concurrency: 4'], '0 1 2 3'],
    ['a shared limiter', '', [limiter, limiter, limiter], '0 0 10 10'],
    ['a worker without the limiter', '', [limiter, 'concurrency: 4'], '0 0 0 0'],
    ['a global rate limit', 'await queue.setGlobalRateLimit(2, 10_000);', ['', '', ''], '0 0 10 10'],
    ['a generous limiter', '', ['limiter: { max: 100, duration: 1000 }'], '0 1 2 3'],
    ['rateLimit() with a limiter', 'await queue.rateLimit(5000);', [limiter], '5 6 15 16'],
    ['rateLimit() without a configured limit', 'await queue.rateLimit(5000);', [''], '0 1 2 3'],
  ])('%s', async (_, setup, workers, expected) => {
    const start = workers.map((options) => `work(takeASecond, { ${options} });`).join('');
    expect(await output(`${setup} await add(4); ${start}`)).toBe(expected);
  });
});

test('work that the handler does not await escapes the global concurrency', async () => {
  const printed = await output(`
    await queue.setGlobalConcurrency(1);
    await add(2);
    work(async () => { takeASecond(); });`);
  expect(printed).toBe('0 0');
});

test('a stalled job overlaps itself despite the global concurrency', async () => {
  const printed = await output(`
    await queue.setGlobalConcurrency(1);
    await add(1);
    const handler = async () => { console.log('start'); await sleep(60_000); console.log('end'); };
    work(handler, { lockDuration: 2000, stalledInterval: 2000, skipLockRenewal: true });
    await sleep(500);
    work(handler);`);
  expect(printed).toBe('start start');
});

test('a 429 in one worker holds back the others', async () => {
  const printed = await output(`
    await queue.setGlobalRateLimit(100, 60_000);
    await add(2);
    let calls = 0;
    async function handler() {
      logSecond();
      if (calls++ > 0) return;
      await queue.rateLimit(7000);
      throw Worker.RateLimitError();
    }
    work(handler);
    await sleep(1000);
    work(handler);`);
  expect(printed).toBe('0 7 7');
});

test('without a limiter, a 429 holds back only the worker that got it', async () => {
  const printed = await output(`
    await add(2);
    let calls = 0;
    async function handler() {
      logSecond();
      if (calls++ > 0) return;
      await queue.rateLimit(7000);
      throw Worker.RateLimitError();
    }
    work(handler);
    await sleep(1000);
    work(handler);`);
  expect(printed).toBe('0 1 1');
});

test.each([
  ['immediately if there is no limit', 'work(handler);', '0 0 0 0'],
  ['once in each period of a limiter', 'work(handler, { limiter: { max: 100, duration: 1000 } });', '0 1 2 3'],
  [
    'once in each period of a global rate limit',
    'await queue.setGlobalRateLimit(100, 1000); work(handler);',
    '0 1 2 3',
  ],
])('a RateLimitError without rateLimit() retries the job %s', async (_, start, seconds) => {
  const printed = await output(`
    await add(1);
    let calls = 0;
    async function handler() {
      logSecond();
      if (calls++ < 3) throw Worker.RateLimitError();
    }
    ${start}`);
  expect(printed).toBe(seconds);
});

test.each([
  [4, true],
  [6, false],
])('with 3 jobs a second of nearly 2 s each and a concurrency of %i, the backlog grows: %s', async (slots, grows) => {
  const printed = await output(`
    work(() => sleep(1990), { concurrency: ${slots} });
    for (let second = 1; second <= 20; second++) {
      await add(3);
      await sleep(1000);
      if (second % 10 === 0) console.log(await queue.getWaitingCount());
    }`);
  const [early, late] = printed.split(' ').map(Number);
  expect(late! - early!).toBe(grows ? 10 : 0);
});

test('getWaitingCount() leaves out jobs with a priority', async () => {
  const printed = await output(`
    await queue.add('job', {}, { priority: 1 });
    console.log(await queue.getWaitingCount(), (await queue.getJobCounts('waiting', 'prioritized')).prioritized);`);
  expect(printed).toBe('0 1');
});

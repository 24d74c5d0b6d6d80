/** Runs the calls that the lab suggests in place of removed options and methods, on a queue that already holds data. */
import { compileFunction } from 'node:vm';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { REMOVED_METHODS, REMOVED_OPTIONS } from '#workbench/analysis/removed.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { at, MixedQueue, TEMPLATE, UNDISTURBED } from './mixed-queue.ts';

let server: RealRedis, app: MixedQueue;
beforeAll(async () => {
  server = await RealRedis.start();
});
beforeEach(async () => {
  await server.call('FLUSHALL');
  app = new MixedQueue(server);
  await app.fill();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});
afterAll(() => server.stop());

/** Runs the call in the advice exactly as it is written, with the reader's values in scope. */
function followAdvice({ text }: { text: string }, values: object) {
  const [, call] = /`(queue\.upsertJobScheduler\(.+?\))`/.exec(text)!;
  const scope = { queue: app.queue, id: 'replacement', ...TEMPLATE, ...values };
  return compileFunction(`return ${call}`, Object.keys(scope))(...Object.values(scope));
}

const withRuns = (...times: string[]) => ({
  ...UNDISTURBED,
  scheduler: [...UNDISTURBED.scheduler, ...times].toSorted(),
});

test.each([
  ['limit', { every: HOUR, limit: 2 }, ['00:10', '01:10']],
  ['tz', { pattern: '30 9 * * *', tz: 'Asia/Tokyo' }, ['00:30']],
])('the replacement for repeat keeps the schedule’s %s and the job’s attempts', async (_, repeat, times) => {
  const job = await followAdvice(REMOVED_OPTIONS.attempts.repeat, { repeat, ...repeat });
  expect(await app.finish()).toEqual(withRuns(...times));
  expect(job).toMatchObject(TEMPLATE);
});

test('the replacement for repeat keeps the run time of a schedule that used cron and utc', async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  const advice = REMOVED_OPTIONS.attempts.repeat;
  let repeat = "{ cron: '30 1 * * *', utc: true }";
  for (const [, from, to] of advice.text.matchAll(/`([^`]+)` to `([^`]+)`/g)) repeat = repeat.replace(from, to);
  await followAdvice(advice, { repeat: compileFunction(`return ${repeat}`)() });
  expect(await app.finish()).toEqual(withRuns('01:30'));
});

test.each([
  ['immediately without a start date', undefined, '00:10'],
  ['immediately with a start date in the past', at('00:00'), '00:10'],
  ['at a start date in the future', at('00:30'), '00:30'],
])('the replacement for a daily repeat first runs %s', async (_, startDate, time) => {
  const advice = REMOVED_OPTIONS.attempts.repeat;
  expect(advice.text).toContain('with `every` runs immediately unless it has a future `startDate`');
  await followAdvice(advice, { repeat: { every: 24 * HOUR, startDate } });
  expect(await app.finish()).toEqual(withRuns(time));
});

test.each(['repeat', 'cron'])(
  'the replacement for %s keeps schedules of one name apart only if each has its own id',
  async (option) => {
    const advice = REMOVED_OPTIONS.attempts[option];
    expect(advice.text).toContain('its own `id`, because a second call with the same one replaces the first');
    const repeat = { pattern: '*/5 * * * *' };
    async function scheduleShops(name: string, idOf: (shop: string) => string) {
      for (const shop of ['north', 'south', 'east'])
        await followAdvice(advice, { id: idOf(shop), name, data: { shop }, repeat, ...repeat });
      return (await app.queue.getDelayed()).flatMap((job) => (job.name === name ? job.data.shop : [])).toSorted();
    }
    expect(await scheduleShops('stocktake', (shop) => `stocktake-${shop}`)).toEqual(['east', 'north', 'south']);
    expect(await scheduleShops('audit', () => 'audit')).toEqual(['east']);
  },
);

test('the replacement for cron keeps the job’s name, data and attempts', async () => {
  const job = await followAdvice(REMOVED_OPTIONS.attempts.cron, { pattern: '20 * * * *' });
  expect(await app.job(job.id)).toMatchObject(TEMPLATE);
});

test('the replacement for empty() only removes delayed jobs when it is passed true', async () => {
  expect(REMOVED_METHODS.Queue.empty.text).toContain('keeps delayed jobs unless you pass `true`');
  await app.queue.drain();
  expect(await app.queue.getJobState('later')).toBe('delayed');
  await app.queue.drain(true);
  expect(await app.queue.getJobState('later')).toBe('unknown');
});

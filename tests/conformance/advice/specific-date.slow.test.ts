/** The field note on running a job on a specific date, on a queue that already holds data. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { fireTime } from '#engine/queue/index.ts';
import { DAY, HOUR } from '#lib/time.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { runCode } from '../../helpers/recipe.ts';
import { readCode } from './advice-text.ts';

const CODE = readCode('specific-date');
const DUE = Date.parse('2030-03-01T08:00Z');

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(async () => {
    await app.reset();
    vi.setSystemTime(DUE - 90 * DAY);
    vi.stubEnv('TZ', 'Asia/Tokyo');
  });
  afterEach(() => vi.useRealTimers().unstubAllEnvs());
  afterAll(() => app.stop());

  /** Runs code that adds a job, and returns the job's id. */
  const addWith = (code) => runCode(code, { queue: app.queue }).then(() => app.redis.get('bull:mail:id'));
  const dueTimeOf = async (id) => fireTime(Number(await app.redis.zscore('bull:mail:delayed', id)));

  test('runs the job at the given time, and not before, whatever the server’s time zone', async () => {
    const id = await addWith(CODE);
    await app.dropBacklog();
    vi.setSystemTime(DUE - 1);
    await app.runReadyJobs();
    vi.setSystemTime(DUE);
    expect((await app.runReadyJobs()).filter((job) => job.id === id)).toHaveLength(1);
  });

  test.each([
    ['keeps', CODE, 0],
    ['without `timestamp`, misses', CODE.replace('{ timestamp, delay }', '{ delay }'), 1],
  ])('%s the due time if the clock ticks before BullMQ reads it', async (_, code, lateness) => {
    const queue = {
      add(...args) {
        vi.setSystemTime(Date.now() + 1);
        return app.queue.add(...args);
      },
    };
    await runCode(code, { queue });
    expect(await dueTimeOf(await app.redis.get('bull:mail:id'))).toBe(DUE + lateness);
  });

  test('reads a date without an offset in the server’s time zone', async () => {
    expect(await dueTimeOf(await addWith(CODE.replace('+01:00', '')))).toBe(DUE - 8 * HOUR);
  });

  test('makes the job ready immediately if the date has passed', async () => {
    vi.setSystemTime(DUE + DAY);
    expect(await app.queue.getJobState(await addWith(CODE))).toBe('waiting');
  });

  test('waits for decades if the delay is a Unix time', async () => {
    const { id } = await app.queue.add('reminder', {}, { delay: DUE });
    expect(new Date(await dueTimeOf(id)).getUTCFullYear()).toBe(2090);
  });

  test('adds nothing if the delay is a Date', async () => {
    const add = () => app.queue.add('reminder', {}, { delay: new Date(DUE) });
    expect(await app.changesFrom(() => expect(add()).rejects.toThrow('Bad data format in input'))).toEqual({});
  });
});

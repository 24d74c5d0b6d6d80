/** A nightly job at 02:30 in Berlin, on the night when the clocks go back from 03:00 to 02:00. */
import { describe, expect, test, vi } from 'vitest';
import { MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const FIRST_RUN = Date.parse('2026-10-25T02:30+02:00');
const NIGHTLY = { pattern: '30 2 * * *', tz: 'Europe/Berlin' };
const LESSON = ADVICE_TEXT.get('lesson r4-02/cron-or-interval');

const localDate = ({ id }) => new Date(Number(id.split(':').at(-1))).toLocaleDateString('sv', { timeZone: NIGHTLY.tz });

describe.each(BULLMQ_VERSIONS)('on BullMQ $version', ({ bullmq }) => {
  /** Returns each run's local date. The times are in minutes after the first 02:30. */
  async function runNight({ workerAt, upsertAt }) {
    const { redis, own } = startOnFakeClock();
    const { connection } = redis;
    const advanceTo = (minutes) => tick(FIRST_RUN + minutes * MINUTE - Date.now());
    vi.setSystemTime(FIRST_RUN - MINUTE);
    const queue = own(new bullmq.Queue('jobs', { connection }));
    await queue.upsertJobScheduler('backup', NIGHTLY);

    await advanceTo(workerAt);
    const dates = [];
    own(new bullmq.Worker('jobs', async (job) => void dates.push(localDate(job)), { connection }));
    if (upsertAt) {
      await advanceTo(upsertAt);
      await queue.upsertJobScheduler('backup', NIGHTLY);
    }
    await advanceTo(90);
    return dates;
  }

  test.each([0, 29, 61])('the job runs once if a worker takes it %i minutes late', async (workerAt) => {
    expect(await runNight({ workerAt })).toEqual(['2026-10-25']);
  });

  test.each([
    ['a worker takes it 31 minutes late', { workerAt: 31 }],
    ['a worker takes it 59 minutes late', { workerAt: 59 }],
    ['the schedule is declared again ten minutes after the change', { workerAt: 0, upsertAt: 40 }],
  ])('the job runs twice, with the same local date, if %s', async (_, night) => {
    expect(LESSON).toMatch(/30 to 60 minutes late.+the run’s local date/);
    expect(await runNight(night)).toEqual(['2026-10-25', '2026-10-25']);
  });
});

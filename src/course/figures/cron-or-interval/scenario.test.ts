import { HOUR } from '#lib/time.ts';
import { realSlots } from '#engine/queue/testing/real-slots.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { CHANGES, berlinDay, berlinHour } from './berlin.ts';
import { EVERY, PATTERNS, ZONES } from './schedulers.ts';
import { cronOrInterval, slotsOf } from './scenario.ts';

const sentenceAfter = (link: string): string => new Replay(cronOrInterval, link).view().frame.sentence;

test('in March, cron keeps its local time and the interval keeps its 24 hours', () => {
  expect(sentenceAfter('1.next.next')).toBe('Sunday, 03:30 in Berlin: `backup` runs, 24 h after its last run.');
  expect(sentenceAfter('1.next.next.next')).toBe('Sunday, 09:00 in Berlin: `digest` runs, 23 h after its last run.');
  expect(sentenceAfter('1.next.next.next.next')).toBe(
    'Sunday, 10:00 in Berlin: `report` runs, 24 h after its last run.',
  );
});

test('in October, the interval runs an hour early and a repeated time fires once', () => {
  const october = '1.change-october.next';
  expect(sentenceAfter(`${october}.next`)).toBe('Sunday, 02:30 in Berlin: `backup` runs, 24 h after its last run.');
  expect(sentenceAfter(`${october}.next.next`)).toBe(
    'Sunday, 08:00 in Berlin: `report` runs, 24 h after its last run.',
  );
  expect(sentenceAfter(`${october}.next.next.next.next`)).toBe(
    'Monday, 02:30 in Berlin: `backup` runs, 25 h after its last run.',
  );
});

test('restores the entries when the clock is dragged back', () => {
  const { keys, sentence } = new Replay(cronOrInterval, '1.next.next.next.now-2').view().frame;
  expect(sentence).toBe('Saturday, 07:00 in Berlin: the next run is `digest`, on Saturday at 09:00.');
  expect(keys).toEqual(new Replay(cronOrInterval).view().frame.keys);
});

test('skips a day at a time', () => {
  expect(sentenceAfter('1.day')).toBe(
    'On Sunday, `digest` ran at 09:00 after 23 hours and `report` ran at 10:00 after 24 hours.',
  );
  expect(sentenceAfter('1.day.day')).toMatch(/^On Monday, `digest` ran at 09:00 after 24 hours/);
});

test('plays a day through each run and the clock change', () => {
  const { moments } = new Replay(cronOrInterval, '1.day').view();
  const times = new Set(moments.map(({ time }) => time! * 1000));
  expect([...times].map(berlinHour)).toEqual(['06:00', '09:00', '03:00', '09:00', '10:00']);
});

test('mentions `backup` only once it is in view', () => {
  expect(sentenceAfter('1.now-20')).toContain('the next run is `digest`');
  expect(sentenceAfter('1.backup-shown.now-20')).toContain('the next run is `backup`');
});

test.each([
  ['1.step.step', 'Sunday, 09:00 in Berlin: `digest` runs', false],
  ['1.step.step.step', 'Sunday, 10:00 in Berlin: `report` runs', false],
  ['1.change-october.step.step', 'Sunday, 08:00 in Berlin: `report` runs', false],
  ['1.zone-utc.step.step', 'Saturday, 10:00 in Berlin: `digest` runs', false],
  ['1.zone-utc.step.step.step.step', 'Sunday, 11:00 in Berlin: `digest` runs', false],
  ['1.backup-shown.step.step', 'Sunday, 03:30 in Berlin: `backup` runs', true],
])('%s steps only to runs that are in view', (link, text, showsBackup) => {
  const { sentence, state } = new Replay(cronOrInterval, link).view().frame;
  expect(sentence).toContain(text);
  expect(state.showsBackup).toBe(showsBackup);
});

test('explains why a pattern in UTC moves', () => {
  expect(sentenceAfter('1.zone-utc')).toContain('moves from 10:00 to 11:00 in Berlin');
  expect(sentenceAfter('1.change-october.zone-utc')).toContain('moves from 11:00 to 10:00 in Berlin');
});

test('Berlin time matches Intl', () => {
  const clock = new Intl.DateTimeFormat('en-GB', {
    timeZone: 'Europe/Berlin',
    weekday: 'long',
    hour: '2-digit',
    minute: '2-digit',
  });
  for (const change of Object.values(CHANGES)) {
    for (let ms = change - 72 * HOUR; ms < change + 72 * HOUR; ms += HOUR / 2) {
      const parts = Object.fromEntries(clock.formatToParts(ms).map(({ type, value }) => [type, value]));
      expect([berlinDay(ms), berlinHour(ms)]).toEqual([parts.weekday, `${parts.hour}:${parts.minute}`]);
    }
  }
});

describe('BullMQ uses the same slots', () => {
  let real: RealRedis;
  beforeAll(async () => {
    real = await RealRedis.start();
  });
  afterAll(() => real.stop());

  for (const change of ['march', 'october'] as const) {
    const from = CHANGES[change] - 72 * HOUR;

    for (const zone of ['berlin', 'utc'] as const) {
      test.each(['digest', 'backup'] as const)(`%s in ${change}, in ${ZONES[zone]}`, async (id) => {
        const slots = slotsOf(id, { change, zone });
        const repeat = { pattern: PATTERNS[id], tz: ZONES[zone] };
        expect(await realSlots(real, repeat, { from, runs: slots.length })).toEqual(slots);
      });
    }

    test(`every 24 h in ${change}`, async () => {
      const slots = slotsOf('report', { change, zone: 'berlin' });
      expect(await realSlots(real, { every: EVERY }, { from: slots[0]!, runs: slots.length })).toEqual(slots);
    });
  }

  describe('without tz', () => {
    const { TZ } = process.env;
    afterEach(() => {
      if (TZ === undefined) delete process.env.TZ;
      else process.env.TZ = TZ;
    });

    test.each([
      ['UTC', '11:00'],
      ['Europe/Berlin', '09:00'],
      ['America/New_York', '15:00'],
    ])('nine o’clock in %s is %s in Berlin', async (zone, hour) => {
      process.env.TZ = zone;
      const [slot] = await realSlots(real, { pattern: PATTERNS.digest }, { from: CHANGES.march, runs: 1 });
      expect(berlinHour(slot!)).toBe(hour);
    });

    test.each([
      ['march', '11:00'],
      ['october', '10:00'],
    ])('runs in the producer’s time zone, and from the same day in the worker’s: %s', async (change, late) => {
      process.env.TZ = 'Europe/Berlin';
      const slots = await realSlots(
        real,
        { pattern: PATTERNS.digest },
        {
          from: CHANGES[change],
          runs: 4,
          lateness() {
            process.env.TZ = 'UTC';
            return 0;
          },
        },
      );
      expect(slots.map(berlinHour)).toEqual(['09:00', late, late, late]);
      expect(new Date(slots[1]).getUTCDate()).toBe(new Date(slots[0]).getUTCDate());
    });
  });
});

test('changing the time zone after the clock has moved says that the weekend is replayed', () => {
  expect(sentenceAfter('1.day.zone-utc')).toMatch(/^The weekend is replayed\./);
  expect(sentenceAfter('1.zone-utc')).not.toContain('replayed');
});

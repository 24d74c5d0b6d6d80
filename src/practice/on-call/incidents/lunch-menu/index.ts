import { DAY, HOUR } from '#lib/time.ts';
import { patch, type Finding } from '#practice/exercises/exercise.ts';
import { formatDay } from '#lib/format-time.ts';
import { type Incident } from '../../incident.ts';
import harness from './mailer.js?raw';
import starter from './server.js?raw';

/** Times are in Unix ms. */
interface Report {
  readonly start: number;
  readonly sent: readonly number[];
  /** Whether a scheduler has a run pending after the last day. */
  readonly hasNextRun: boolean;
  /** Whether a scheduler has a `limit` or an `endDate`. */
  readonly hasEnd: boolean;
}

/** Fridays before the clocks change in London. */
const STARTS = [Date.UTC(2026, 2, 27, 8), Date.UTC(2025, 2, 28, 8), Date.UTC(2025, 9, 24, 8)];
const LONDON = new Intl.DateTimeFormat('en-GB', { timeZone: 'Europe/London', timeStyle: 'short' });

function judgeDays({ start, sent }: Report): Finding[] {
  return [0, 1, 2, 3, 4].flatMap((offset) => {
    const day = formatDay(start + offset * DAY);
    const times = sent.filter((time) => formatDay(time) === day).map((time) => LONDON.format(time));
    // A pattern first fires after its `startDate`, so a fix that keeps the starter's begins on the second day.
    if (offset === 0 && times.length === 0) return [];
    const outcome = ['never went out', `went out at ${times[0]} London time`][times.length];
    return {
      passed: times.length === 1 && times[0] === '11:00',
      text: `On ${day}, the menu ${outcome ?? `went out ${times.length} times`}.`,
    };
  });
}

function judgeFuture({ hasNextRun, hasEnd }: Report): Finding {
  if (hasEnd) return { passed: false, text: 'The scheduler has a `limit` or an `endDate`, so the menu will stop.' };
  if (!hasNextRun) return { passed: false, text: 'After the five days, no scheduler had another run pending.' };
  return { passed: true, text: 'The scheduler has another run pending, and no limit or end date.' };
}

export const incident: Incident<Report> = {
  queue: 'bull:menus',
  calledAt: 3 * DAY + 3.5 * HOUR,
  cause: 'The schedule is a fixed interval, so it took no notice when the clocks changed.',
  wrongCauses: [
    {
      text: 'The schedule is a cron pattern with no time zone, so it follows the server’s clock.',
      feedback: 'That would produce the same logs, but the hash `bull:menus:repeat:lunch` has no `pattern` field.',
    },
    {
      text: 'The schedule names a time zone, but it is one that has no daylight saving time.',
      feedback: 'A time zone would be stored in `bull:menus:repeat:lunch`, and that hash has no `tz` field.',
    },
    {
      text: 'The jobs were due at the right time, but they waited an hour for a free worker.',
      feedback:
        'A scheduled job’s id ends with its due time. Compare that with `processedOn` in its hash: every job started as soon as it was due.',
    },
    {
      text: 'The first attempt failed on both days, and the retry had a one-hour backoff.',
      feedback: 'Every finished job has `atm` (attempts made) set to 1, and none has a `failedReason`.',
    },
  ],
  evidence: [
    {
      command: 'ZRANGE bull:menus:delayed 0 -1 WITHSCORES',
      meaning:
        'Tomorrow’s job is already due at 11:00 UTC, which has been noon in London since the clocks went forward on Sunday. So the schedule is wrong, and the worker is not to blame.',
    },
    {
      command: 'HGETALL bull:menus:repeat:lunch',
      meaning: 'The scheduler has an `every` of 24 hours, and neither a `pattern` nor a `tz`.',
    },
  ],
  reading: [{ path: '/r4-02/cron-or-interval/', title: 'Cron or interval' }],
  exercise: {
    title: 'An interval ignores daylight saving time',
    symptom:
      'The job runs every 24 hours, at 11:00 UTC. That was also 11:00 in London until Sunday, when the clocks went forward.',
    goal: 'Make the scheduler send the menu once a day at 11:00 London time, starting today or tomorrow, with no limit or end date. The check runs for five days at a time, across clock changes in both spring and autumn.',
    hints: [
      'No interval can work, because the day on which the clocks change is 23 or 25 hours long. What is the other kind of schedule?',
      'A cron `pattern` is evaluated in the server’s time zone, unless you pass a name such as `Europe/London` as `tz`.',
    ],
    starter: { name: 'server.js', source: starter },
    solution: patch(
      starter,
      ['const DAY = 24 * 60 * 60 * 1000;\nconst startDate = new Date().setHours(11, 0, 0, 0);\n\n', ''],
      ['{ every: DAY, startDate }', "{ pattern: '0 11 * * *', tz: 'Europe/London' }"],
    ),
    explanation:
      'A cron pattern describes a time of day, and `tz` says whose clock to read it from. You need both, because a pattern alone would follow the server, which stays on UTC all year.',
    harness: { name: 'mailer.js', source: harness },
    settings: (seed) => ({ startTime: STARTS[seed % STARTS.length]!, duration: 5 * DAY }),
    judge: (report) => [...judgeDays(report), judgeFuture(report)],
  },
};

import { formatDuration, HOUR, SECOND } from '#lib/time.ts';
import { isScheduled, type Run, type RunSpec } from '#engine/runtime/index.ts';
import { activePeriod } from './layout.ts';

export type ClockSettings = Pick<RunSpec, 'startTime' | 'timeZone'>;

interface ClockReading {
  /** `Wed` */
  readonly weekday: string;
  /** `31 Jan` */
  readonly date: string;
  readonly year: string;
  /** `02:30`, `02:30:15` or `02:30:15.250` */
  readonly time: string;
  /** `UTC`, `BST` or `GMT-5` */
  readonly zone: string;
}

/** The furthest that a `Date` can be from 1970, in ms. A mistaken delay can exceed it. */
const MAX_TIME = 8.64e15;
const formats = new Map<string, Intl.DateTimeFormat>();

/** Whether clock times say more about a run than the time since its start. */
export function needsClock(run: Run): boolean {
  const [from, to] = activePeriod(run);
  return to - from >= HOUR || run.result.record.jobs.some(isScheduled);
}

/** What a clock in the run's time zone shows `at` ms after the start. */
export function readClock({ startTime, timeZone }: ClockSettings, at: number): ClockReading {
  const format =
    formats.get(timeZone) ??
    new Intl.DateTimeFormat('en-GB', {
      timeZone,
      weekday: 'short',
      day: 'numeric',
      month: 'short',
      year: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      fractionalSecondDigits: 3,
      hourCycle: 'h23',
      timeZoneName: 'short',
    });
  formats.set(timeZone, format);
  const parts = format.formatToParts(Math.min(Math.max(startTime + at, -MAX_TIME), MAX_TIME));
  const part = (name: string): string => parts.find(({ type }) => type === name)!.value;
  const time = `${part('hour')}:${part('minute')}:${part('second')}.${part('fractionalSecond')}`;
  return {
    weekday: part('weekday'),
    date: `${part('day')} ${part('month')}`,
    year: part('year'),
    time: time.replace(/(:00)?\.000$/, ''),
    zone: part('timeZoneName'),
  };
}

/** To the nearest second: `Wed 31 Jan 2024, 02:30 UTC`, or `31 Jan, 02:30 UTC` in the short form. */
export function formatClock(settings: ClockSettings, at: number, form: 'full' | 'short' = 'full'): string {
  const rounded = Math.round((settings.startTime + at) / SECOND) * SECOND - settings.startTime;
  const { weekday, date, year, time, zone } = readClock(settings, rounded);
  return `${form === 'full' ? `${weekday} ${date} ${year}` : date}, ${time} ${zone}`;
}

/** False if a mistaken delay has put a moment beyond the range of a date. */
export const hasDate = ({ startTime }: ClockSettings, at: number): boolean => Math.abs(startTime + at) <= MAX_TIME;

/** `on Wed 31 Jan 2024, 02:30 UTC, which is 5 h 28 min after the run ends` */
export function describeTimeAfterRun({ spec, result }: Run, at: number): string {
  const gap = `${formatDuration(at - result.endedAt, 'coarse')} after the run ends`;
  return hasDate(spec, at) ? `on ${formatClock(spec, at)}, which is ${gap}` : gap;
}

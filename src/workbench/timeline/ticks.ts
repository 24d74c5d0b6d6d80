import { DAY, formatDuration, HOUR } from '#lib/time.ts';
import { fromWallTime, offsetAt } from '#engine/runtime/index.ts';
import { readClock, type ClockSettings } from './clock.ts';
import { multiplesIn, timeStep, type Period } from './layout.ts';
import { CHARACTER_WIDTH } from './marks.tsx';

export interface Tick {
  readonly at: number;
  readonly label: string;
  /** On a clock axis, for the first tick of each day. */
  readonly date?: string;
}

/** As many round times as fit `width` px with their labels: clock times if there is a `clock`, or else durations. */
export function axisTicks(period: Period, width: number, clock: ClockSettings | undefined): Tick[] {
  const [from, to] = period;
  for (let count = Math.min(width / 45, 12); ; count -= 0.5) {
    const step = timeStep(period, count);
    const ticks = clock
      ? clockTicks(period, step, clock)
      : multiplesIn(period, step).map((at) => ({ at, label: formatDuration(at) }));
    const spacing = (step / (to - from)) * width;
    if (count <= 1 || ticks.every((tick) => tickWidth(tick) + 10 < spacing)) return ticks;
  }
}

export function tickWidth({ label, date = '' }: Tick): number {
  return Math.max(label.length, date.length) * CHARACTER_WIDTH;
}

function clockTicks([from, to]: Period, step: number, clock: ClockSettings): Tick[] {
  const { startTime, timeZone } = clock;
  const shift = startTime + offsetAt(startTime + from, timeZone);
  // Long steps follow the wall clock across a DST change. Short ones stay even, and show the skipped or repeated hour.
  const times =
    step > HOUR
      ? multiplesIn([from + shift - DAY, to + shift + DAY], step)
          .map((wall) => fromWallTime(wall, timeZone) - startTime)
          .filter((at) => at >= from && at <= to)
      : multiplesIn([from + shift, to + shift], step).map((wall) => wall - shift);
  const readings = times.map((at) => ({ at, ...readClock(clock, at) }));
  const length = Math.max(...readings.map(({ time }) => time.length));
  return readings.map(({ at, time, date }, i) => ({
    at,
    label: time + '00:00:00.000'.slice(time.length, length),
    ...(date !== readings[i - 1]?.date && { date }),
  }));
}

import { HOUR } from '#lib/time.ts';
import type { StageSize } from '#ui/drawing/index.ts';
import { measureTimeline, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import { pairs, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { CHANGES } from './berlin.ts';
import { slotsOf, spanOf, type CronOrIntervalState, type SchedulerId } from './scenario.ts';
import { EVERY } from './schedulers.ts';

const SIZES = {
  wide: { edge: 42, margin: 92, ruler: 24, floor: 82 },
  narrow: { edge: 24, margin: 48, ruler: 21, floor: 76 },
};

/** Times are in Unix ms. */
export interface Layout extends Measures {
  readonly at: (time: number) => number;
  /** The hours of each morning that are drawn to scale, and the width of one. */
  readonly mornings: readonly (readonly number[])[];
  readonly hourWidth: number;
  /** 09:00 in Berlin on each day. */
  readonly nines: readonly number[];
  /** Where the axis is cut short between two mornings, in px. */
  readonly breaks: readonly number[];
}

/** A scheduler's slots on the timeline. */
export function weekendOf(id: SchedulerId, state: CronOrIntervalState): number[] {
  const { from, to } = spanOf(state.change);
  return slotsOf(id, state).filter((slot) => slot >= from && slot <= to);
}

/** An axis with magnified mornings. Each night loses the same length, so equal waits between mornings look equal. */
export function layOut({ width, height, isNarrow }: StageSize, state: CronOrIntervalState): Layout {
  const { edge, margin, ruler, floor } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const { from, to } = spanOf(state.change);
  const nines = weekendOf('digest', { ...state, zone: 'berlin' });
  const mornings = nines.map((nine, day) => {
    const times = [nine, weekendOf('digest', state)[day]!, weekendOf('report', state)[day]!];
    return range(Math.min(...times), Math.max(...times) + 1, HOUR);
  });
  const hoursPerDay = mornings[1]!.length + 1.2;
  const columns = mornings.map((hours, day) =>
    hours.map((time) => day * hoursPerDay + (time - nines[0]! - day * EVERY) / HOUR),
  );
  const place = scaleLinear([0, columns.flat().at(-1)!], [margin, width - margin]);
  const breaks = pairs(columns, (before, after) => place((before.at(-1)! + after[0]!) / 2));
  const nights = [CHANGES[state.change], CHANGES[state.change] + EVERY];
  const x = scaleLinear(
    [from, to, ...nights, ...mornings.flat()].map((time) => time / 1000).toSorted((a, b) => a - b),
    [edge, width - edge, ...breaks, ...columns.flat().map(place)].toSorted((a, b) => a - b),
  );
  return {
    ...measureTimeline(width, height, isNarrow, [from, to]),
    x,
    axis: height - floor - ruler,
    underside: height - floor,
    at: (time) => x(time / 1000),
    mornings,
    hourWidth: place(1) - place(0),
    nines,
    breaks,
  };
}

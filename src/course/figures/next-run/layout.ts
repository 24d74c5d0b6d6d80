import { HOUR } from '#lib/time.ts';
import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { Point, StageSize } from '#ui/drawing/index.ts';
import { measureTimeline, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import { range } from 'd3-array';
import { FIRST } from '../shared/data/hours.ts';

const SIZES = {
  wide: { hours: 5, gutter: 104, verdict: 56 },
  narrow: { hours: 4, gutter: 58, verdict: 46 },
};

/** Functions take a slot, in Unix ms. */
export interface Layout extends Measures {
  /** The hours in view. */
  readonly slots: readonly number[];
  readonly worker: Point;
  /** Where a job waits, and where it runs. */
  readonly perch: (slot: number) => Point;
  readonly seat: (slot: number) => Point;
  /** The arrow to a job from the run that created it. */
  readonly link: (slot: number) => Readonly<Record<'from' | 'to', Point>>;
}

/** A timeline with a column for each hour, which moves along to keep the hour after `now` in view. */
export function layOut({ width, height, isNarrow }: StageSize, now: number): Layout {
  const { hours, gutter, verdict } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const first = Math.max(FIRST, (Math.floor(now / HOUR) + 2 - hours) * HOUR);
  const measures = measureTimeline(width, height - verdict, isNarrow, [first / 1000, (first + HOUR) / 1000]);
  const { tray, ground, jobScale } = measures;
  const pitch = (tray.width - gutter) / hours;
  const x = measures.x.copy().range([0.5, 1.5].map((column) => tray.x + gutter + column * pitch));
  const half = (JOB_SIZE.width * jobScale) / 2;
  return {
    ...measures,
    x,
    slots: range(first, first + hours * HOUR, HOUR),
    worker: { x: tray.x + gutter / 2, y: tray.y + tray.height - 28 },
    perch: (slot) => ({ x: x(slot / 1000), y: ground }),
    seat: (slot) => ({ x: x(slot / 1000), y: tray.y + tray.height - 6 }),
    link: (slot) => ({
      from: { x: x(slot / 1000) - pitch + half * 0.6, y: tray.y - 2 },
      to: { x: x(slot / 1000) - half - 2, y: ground },
    }),
  };
}

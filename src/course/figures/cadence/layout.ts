import type { StageSize } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { OPENS } from '../shared/data/jobs.ts';
import { END, EVERY, numberOf } from './runs.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
export const SLOTS = range(OPENS, END, EVERY);
/** The diameter of the knob that resizes the first bar, in px. */
export const KNOB = 32;

/** `job` and `worker` are scales, and the rest are in px. `clearance` keeps a label or the knob off a job. */
const WIDE = { left: 76, top: 88, floor: 396, bar: 8, clearance: 22, job: 0.58, worker: 0.72 };
const NARROW = { left: 56, top: 78, floor: 352, bar: 7, clearance: 17, job: 0.52, worker: 0.58 };
/** The space under the first row that the knob needs, in px. */
const KNOB_ROOM = 11;

export type Layout = typeof WIDE & {
  /** Maps Unix ms to px. */
  readonly x: ScaleLinear<number, number>;
  /** The top of a slot's bar, where its job stands. */
  readonly y: (slot: number) => number;
};

export function layOut({ width, isNarrow }: StageSize): Layout {
  const measures = isNarrow ? NARROW : WIDE;
  const { left, top, floor, bar, clearance } = measures;
  const pitch = (floor - top - KNOB_ROOM - 4) / SLOTS.length;
  return {
    ...measures,
    x: scaleLinear([OPENS, END], [left, width - clearance]).clamp(true),
    y: (slot) => Math.round(top + numberOf(slot) * pitch) - bar + (slot > OPENS ? KNOB_ROOM : 0),
  };
}

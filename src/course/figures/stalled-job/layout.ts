import type { ScaleLinear } from 'd3-scale';
import type { StalledState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

/** The axis is at the top so that it isn't mistaken for the player's scrubber, which counts moments. */
export const WIDE = {
  rows: { axis: 4, handle: 32, workerA: 123, lockFull: 171, lockEmpty: 214, checks: 249, workerB: 342, verdict: 369 },
  gutter: 122,
  workerX: 52,
  rightMargin: 30,
  workerScale: 0.87,
  jobScale: 0.88,
};
export const NARROW: typeof WIDE = {
  rows: { axis: 3, handle: 30, workerA: 106, lockFull: 153, lockEmpty: 193, checks: 226, workerB: 308, verdict: 334 },
  gutter: 68,
  workerX: 33,
  rightMargin: 20,
  workerScale: 0.66,
  jobScale: 0.64,
};

export interface RowProps {
  readonly state: StalledState;
  /** In seconds. Nothing later is drawn. */
  readonly now: number;
  readonly layout: typeof WIDE;
  readonly x: ScaleLinear<number, number>;
}

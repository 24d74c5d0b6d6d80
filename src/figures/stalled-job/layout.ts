import type { ScaleLinear } from 'd3-scale';
import type { StalledState } from './scenario.ts';

export const HEIGHT = { wide: 364, narrow: 380 };
export const RUN_HEIGHT = 39;
export const PADDING = 5;

/** Row names are beside the timeline on wide screens, and above each row on phones. */
export const WIDE = {
  left: 116,
  handle: 0,
  boxA: 38,
  runA: 43,
  lockName: 134,
  lock: 184,
  lockHeight: 64,
  checksName: 228,
  checks: 247,
  boxB: 276,
  runB: 281,
  axis: 337,
};
export const NARROW: typeof WIDE = {
  left: 10,
  handle: 31,
  boxA: 0,
  runA: 66,
  lockName: 114,
  lock: 196,
  lockHeight: 42,
  checksName: 216,
  checks: 262,
  boxB: 277,
  runB: 305,
  axis: 354,
};

export interface RowProps {
  readonly state: StalledState;
  /** The current frame's time, in seconds. Nothing later is drawn. */
  readonly now: number;
  readonly x: ScaleLinear<number, number>;
  readonly y: number;
}

import type { ScaleLinear } from 'd3-scale';
import type { StalledState } from './scenario.ts';

export const HEIGHT = { wide: 364, narrow: 380 };
export const RUN_HEIGHT = 39;
export const PADDING = 5;
export const LANE_GAP = 4;

/** Row names are beside the timeline on wide screens, and above each row on phones. */
export const WIDE = {
  left: 116,
  handle: 0,
  boxA: 38,
  runA: 43,
  lockLane: 92,
  lockName: 130,
  lock: 182,
  lockHeight: 62,
  checksLane: 208,
  checksName: 222,
  checks: 240,
  boxB: 276,
  runB: 281,
  axis: 337,
};
export const NARROW: typeof WIDE = {
  left: 10,
  handle: 31,
  boxA: 0,
  runA: 66,
  lockLane: 114,
  lockName: 117,
  lock: 179,
  lockHeight: 38,
  checksLane: 203,
  checksName: 206,
  checks: 248,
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

import type { ScaleLinear } from 'd3-scale';
import type { StalledState } from './scenario.ts';

export const HEIGHT = 380;
export const WORKER_HEIGHT = 56;
/** A run's card, measured from the top of its worker. */
export const RUN = { top: 6, height: 44 };
/** The axis is at the top so that it isn't mistaken for the player's scrubber, which counts moments. */
export const ROWS = {
  axis: 1,
  handle: 29,
  workerA: 64,
  lockFull: 154,
  lockEmpty: 212,
  checks: 250,
  workerB: 290,
  result: 352,
};

export interface RowProps {
  readonly state: StalledState;
  /** The current frame's time, in seconds. Nothing later is drawn. */
  readonly now: number;
  readonly x: ScaleLinear<number, number>;
}

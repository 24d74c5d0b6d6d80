import { JOB_SIZE, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import type { StageSize } from '#ui/drawing/index.ts';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { SPAN } from './run.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
/** The tallest bar, in seconds. The scale is fixed so that runs can be compared, and a longer wait gets an arrowhead. */
export const TALLEST = 36;

/** `worker` and `job` are scales, and the rest are in px. */
const WIDE = { margin: 14, floor: 190, band: 26, legend: 30, worker: 0.92, job: 0.82, bar: 4 };
const NARROW = { margin: 8, floor: 166, band: 24, legend: 44, worker: 0.56, job: 0.54, bar: 2.4 };
const MAX_WORKERS = 3;

export type Layout = typeof WIDE & {
  /** The first worker is the nearest to the line. */
  readonly workerX: (index: number) => number;
  readonly lineX: (rank: number) => number;
  /** How many jobs of the line fit on the stage. */
  readonly room: number;
  /** The chart's scales, from a time and from a wait in seconds. */
  readonly x: ScaleLinear<number, number>;
  readonly y: ScaleLinear<number, number>;
};

export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const size = isNarrow ? NARROW : WIDE;
  const [bay, pitch] = [WORKER_SIZE.width * size.worker + 2, JOB_SIZE.width * size.job + 3];
  const front = size.margin + MAX_WORKERS * bay + 8;
  return {
    ...size,
    workerX: (index) => size.margin + (MAX_WORKERS - index - 0.5) * bay,
    lineX: (rank) => front + (rank + 0.5) * pitch,
    room: Math.floor((width - front - 2) / pitch),
    x: scaleLinear([0, SPAN], [size.margin + (isNarrow ? 34 : 40), width - (isNarrow ? 20 : 28)]).clamp(true),
    y: scaleLinear([0, TALLEST], [height - 42, size.floor + size.band + size.legend + 6]).clamp(true),
  };
}

import { JOB_SIZE, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import type { Point, StageSize } from '#ui/drawing/index.ts';
import type { Policy } from './traffic.ts';

export const HEIGHT = { wide: 420, narrow: 380 };
/** The floor holds the waiting times. */
const FLOOR_DEPTH = 146;
export const MARGIN = 10;
/** How far above the floor the second worker stands on a phone, where the line needs the width. */
const LEDGE = 100;
/** In a drawing narrower than this, in px, the second worker stands above the first. */
const STACKED_BELOW = 420;
/** The length of the line after the first hour. The jobs shrink, down to a limit, so that it fits. */
const PLACES = 9;
/** With separate queues, the high-priority one gets more of the width because it is longer. */
const HIGH_SHARE = 0.66;

export interface Queue {
  /** The x of each position that fits, starting with the head. */
  readonly places: readonly number[];
  /** The x at which new jobs appear. */
  readonly entrance: number;
  /** The x of its workers' label. */
  readonly desk: number;
}

export interface Layout {
  readonly floor: number;
  readonly scale: number;
  /** The height at which a new job clears the line. */
  readonly flight: number;
  readonly workers: readonly Point[];
  readonly queues: readonly Queue[];
}

export function layOut({ width, height, isNarrow }: StageSize, policy: Policy): Layout {
  const floor = height - FLOOR_DEPTH;
  const station = isNarrow ? 58 : WORKER_SIZE.width + 4;
  const isStacked = width < STACKED_BELOW;
  const stations = isStacked ? station : 2 * station;
  const pitch = Math.max(Math.floor((width - stations - MARGIN) / PLACES), isNarrow ? 31 : 52);
  const scale = Math.min((pitch - 3) / JOB_SIZE.width, 1);
  const worker = (left: number, y = floor): Point => ({ x: left + station / 2 + 2, y });
  const queue = (left: number, head: number, right: number): Queue => ({
    places: Array.from(
      { length: Math.floor((right - head - 4) / pitch) },
      (_, rank) => head + 4 + (rank + 0.5) * pitch,
    ),
    entrance: right - MARGIN,
    desk: (left + head) / 2 + 2,
  });
  const sizes = { floor, scale, flight: floor - JOB_SIZE.height * scale - 22 };
  if (policy !== 'separate') {
    const second = isStacked ? worker(0, floor - LEDGE) : worker(station);
    return { ...sizes, workers: [worker(0), second], queues: [queue(0, stations, width)] };
  }
  const divide = Math.min(width * HIGH_SHARE, width - station - 2 * pitch - 4);
  return {
    ...sizes,
    workers: [worker(0), worker(divide)],
    queues: [queue(0, station, divide), queue(divide, divide + station, width)],
  };
}

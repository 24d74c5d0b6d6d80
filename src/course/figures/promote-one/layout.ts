import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import { DELAYED } from '../shared/scenarios/delayed-jobs.ts';

const SIZES = {
  wide: { top: 77, floor: 41, padding: 14, scale: 0.9, worker: 0.84 },
  narrow: { top: 66, floor: 38, padding: 5, scale: 0.64, worker: 0.68 },
};
const HEADING = 26;
const GAP = 6;

/** Where a job stands, and the height of its middle. */
export interface Row extends Point {
  readonly scale: number;
  readonly middle: number;
}

export interface Layout {
  readonly floor: number;
  readonly worker: Point & { readonly scale: number };
  readonly trays: Readonly<Record<'delayed' | 'wait' | 'prioritized', Rect>>;
  readonly delayedRow: (index: number) => Row;
  readonly readyRow: (rank: number) => Row;
}

/** The delayed set beside one column of ready jobs, in px. @param waiting how many of the `ready` jobs are in the wait list */
export function layOut({ width, height, isNarrow }: StageSize, ready: number, waiting: number): Layout {
  const { top, padding, ...size } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const floor = height - size.floor;
  const margin = Math.max((width - 660) / 2, 4);
  const delayed = { x: margin, y: GAP, width: Math.min(Math.max(width * 0.33, 112), 190), height: floor - 2 * GAP };
  const across = Math.min(Math.max(width * 0.43, 146), 270);
  const pitch = Math.min((floor - top - 2 * (GAP + HEADING)) / ready, 76);
  const wait = { x: width - margin - across, y: top, width: across, height: HEADING + waiting * pitch };
  const below = top + wait.height + GAP;
  const row = (left: number, middle: number, scale: number): Row => ({
    x: left + padding + (JOB_SIZE.width * scale) / 2,
    y: middle + (JOB_SIZE.height * scale) / 2,
    scale,
    middle,
  });
  return {
    floor,
    worker: { x: wait.x + across - 18 - padding, y: top - 14, scale: size.worker },
    trays: { delayed, wait, prioritized: { ...wait, y: below, height: floor - below - GAP } },
    delayedRow: (index) =>
      row(margin, GAP + HEADING + ((index + 0.5) * (delayed.height - HEADING)) / DELAYED.length, size.scale),
    readyRow: (rank) =>
      row(
        wait.x,
        top + HEADING + (rank + 0.5) * pitch + (rank < waiting ? 0 : GAP + HEADING) - 2,
        Math.min(size.scale, (pitch - 5) / JOB_SIZE.height),
      ),
  };
}

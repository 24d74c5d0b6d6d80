import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
export const ROWS = 5;
const HEADER = 48;

/** `job` and `server` are scales, and the rest are in px. `text` is the width of the labels beside a job. */
const WIDE = { margin: 20, floor: 340, text: 84, job: 0.85, server: 0.55 };
const NARROW = { margin: 5, floor: 302, text: 70, job: 0.6, server: 0.46 };

export type Layout = typeof WIDE & {
  readonly servers: Rect;
  readonly upserts: Rect;
  /** The plain adds in a comparison, and otherwise the worker. */
  readonly aside: Rect;
  /** The distance between rows. */
  readonly pitch: number;
  /** A job stands on the side nearer the servers, with its labels beyond it. */
  readonly jobAt: (column: Rect, row: number) => Point;
  readonly serverAt: (row: number) => Point;
};

/** Three columns, whose rows line up. The servers are in the middle while they have jobs on both sides. */
export function layOut({ width, isNarrow }: StageSize, isComparing: boolean): Layout {
  const measures = isNarrow ? NARROW : WIDE;
  const { margin, floor, job, text } = measures;
  const span = width - 2 * margin;
  const tray = Math.max(span * 0.31, 106);
  const side = isComparing ? tray : (span - tray) / 2;
  const column = (x: number, across: number): Rect => ({ x: margin + x, y: 5, width: across, height: floor - 9 });
  const [left, middle, right] = [column(0, side), column(side, span - 2 * side), column(span - side, side)];
  const [servers, upserts, aside] = isComparing ? [middle, right, left] : [left, middle, right];
  const pitch = (floor - HEADER - 4) / ROWS;
  const rowY = (row: number): number => HEADER + (row + 0.42) * pitch;
  return {
    ...measures,
    servers,
    upserts,
    aside,
    pitch,
    jobAt: (box, row) => ({
      x: box.x + (box.width + (box === aside ? text : -text)) / 2,
      y: rowY(row) + (JOB_SIZE.height * job) / 2,
    }),
    serverAt: (row) => ({ x: servers.x + servers.width / 2, y: rowY(row) + pitch * 0.25 }),
  };
}

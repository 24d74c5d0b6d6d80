import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { CRASH_POINTS } from './scenario.ts';

export const HEIGHT = 380;
/** On a phone, the workers give up some height so that the grid's cells are big enough to tap. */
const WIDE = { track: 52, gap: 20, boxes: 76, outcomes: 274, pitch: 36, cell: 32 };
const NARROW: typeof WIDE = { track: 44, gap: 16, boxes: 74, outcomes: 244, pitch: 46, cell: 44 };

export interface Layout {
  readonly tracks: readonly [a: Rect, b: Rect];
  readonly redis: Rect;
  readonly customer: Rect;
  /** The width of the row names. */
  readonly gutter: number;
  /** Steps lie between crash points, and each crash point is in line with its column of outcomes. */
  readonly crashX: (crash: number) => number;
  readonly stepX: (step: number) => number;
  readonly outcomeCell: (row: number, crash: number) => Rect;
}

export function layOut({ width, isNarrow }: StageSize): Layout {
  const gutter = isNarrow ? 70 : 120;
  const pitch = (width - gutter) / CRASH_POINTS.length;
  const crashX = (crash: number): number => gutter + (crash + 0.5) * pitch;
  const rows = isNarrow ? NARROW : WIDE;
  const track = { x: 0, width, height: rows.track };
  const boxes = { y: rows.track + rows.gap, height: rows.boxes };
  const divide = crashX(1);
  return {
    tracks: [
      { ...track, y: 0 },
      { ...track, y: boxes.y + boxes.height + rows.gap },
    ],
    redis: { ...boxes, x: 0, width: divide - 4 },
    customer: { ...boxes, x: divide + 4, width: width - divide - 4 },
    gutter,
    crashX,
    stepX: (step) => crashX(step + 0.5),
    outcomeCell: (row, crash) => ({
      x: gutter + crash * pitch + 2,
      y: rows.outcomes + row * rows.pitch,
      width: pitch - 4,
      height: rows.cell,
    }),
  };
}

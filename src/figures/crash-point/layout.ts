import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { CRASH_POINTS } from './scenario.ts';

export const HEIGHT = 380;
const TRACK_HEIGHT = 52;
const BOXES = { y: 72, height: 78 };
const OUTCOMES = { y: 276, pitch: 36 };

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
  const track = { x: 0, width, height: TRACK_HEIGHT };
  const divide = crashX(1);
  return {
    tracks: [
      { ...track, y: 0 },
      { ...track, y: BOXES.y + BOXES.height + BOXES.y - TRACK_HEIGHT },
    ],
    redis: { ...BOXES, x: 0, width: divide - 4 },
    customer: { ...BOXES, x: divide + 4, width: width - divide - 4 },
    gutter,
    crashX,
    stepX: (step) => crashX(step + 0.5),
    outcomeCell: (row, crash) => ({
      x: gutter + crash * pitch + 2,
      y: OUTCOMES.y + row * OUTCOMES.pitch,
      width: pitch - 4,
      height: OUTCOMES.pitch - 4,
    }),
  };
}

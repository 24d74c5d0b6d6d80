import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { STEPS } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

/** The heights of the two tracks, of the row between them and of the verdict, and then the sizes of the cast. */
const WIDE = {
  rows: { tracks: [95, 336], top: 149, bottom: 272, verdict: 370 },
  gutter: 112,
  scale: 1.02,
  jobScale: 0.85,
};
const NARROW: typeof WIDE = {
  rows: { tracks: [82, 300], top: 132, bottom: 240, verdict: 334 },
  gutter: 72,
  scale: 0.8,
  jobScale: 0.68,
};
const MAX_TRAY_WIDTH = 210;
export const MARGIN = 5;

export interface Layout extends Readonly<typeof WIDE> {
  readonly tray: Rect;
  /** The job in Redis. */
  readonly stored: Readonly<Record<'x' | 'y' | 'scale', number>>;
  /** Steps lie between crash points. */
  readonly crashX: ScaleLinear<number, number>;
  readonly stepX: (step: number) => number;
}

/** Puts Redis between the two claim steps, and the customer between the two charge steps. */
export function layOut({ width, isNarrow }: StageSize): Layout {
  const measures = isNarrow ? NARROW : WIDE;
  const { rows, gutter, scale } = measures;
  const crashX = scaleLinear([0, STEPS.length], [gutter + MARGIN, width - gutter / 5]);
  const stepX = (step: number): number => crashX(step + 0.5);
  const right = Math.min(crashX(1) - MARGIN, stepX(0) + MAX_TRAY_WIDTH / 4);
  const left = Math.max(right - MAX_TRAY_WIDTH, MARGIN);
  return {
    ...measures,
    tray: { x: left, y: rows.top, width: right - left, height: rows.bottom - rows.top },
    stored: { x: stepX(0), y: rows.bottom - 36, scale },
    crashX,
    stepX,
  };
}

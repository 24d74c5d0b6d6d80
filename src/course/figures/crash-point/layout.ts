import type { Rect } from '#ui/drawing/index.ts';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { STEPS } from './scenario.ts';

export const HEIGHT = 380;
export const WORKER_WIDTH = 84;
const TRACK_HEIGHT = 94;
const BOXES = { y: 152, height: 112 };

export interface Layout {
  readonly tracks: readonly [a: Rect, b: Rect];
  readonly redis: Rect;
  readonly customer: Rect;
  /** Steps lie between crash points. */
  readonly crashX: ScaleLinear<number, number>;
  readonly stepX: (step: number) => number;
}

export function layOut(width: number): Layout {
  const track = { x: WORKER_WIDTH + 4, width: width - WORKER_WIDTH - 4, height: TRACK_HEIGHT };
  const margin = track.width / 16;
  const crashX = scaleLinear([0, STEPS.length], [track.x + margin, width - margin]);
  const divide = crashX(1);
  return {
    tracks: [
      { ...track, y: 36 },
      { ...track, y: HEIGHT - TRACK_HEIGHT },
    ],
    redis: { ...BOXES, x: 0, width: divide - 3 },
    customer: { ...BOXES, x: divide + 3, width: width - divide - 3 },
    crashX,
    stepX: (step) => crashX(step + 0.5),
  };
}

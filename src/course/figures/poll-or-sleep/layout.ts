import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { measureTimeline, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { ENDS } from './workers.ts';

const SIZES = {
  wide: { ruler: 24, inset: 4, tray: 48, pole: 15, floor: 53, jobScale: 0.8 },
  narrow: { ruler: 21, inset: 4, tray: 44, pole: 15, floor: 48, jobScale: 0.6 },
};

/** Below this width, in px, labels lose a word. */
export const TINY_BELOW = 350;

export interface Lane extends Measures {
  /** The strip under the axis, for sleeps and calls. */
  readonly floor: Rect;
}

/** Two timelines of the same minute, and the ruler under them that they share. */
export function layOut({ width, height, isNarrow }: StageSize): { ruler: Measures; lanes: Lane[] } {
  const { ruler, inset, tray, pole, floor, jobScale } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const labelWidth = width < TINY_BELOW ? 64 : isNarrow ? 74 : 84;
  const measures = { ...measureTimeline(width, height, isNarrow, [OPENS, ENDS]), jobScale, labelWidth };
  const pitch = (height - ruler) / 2;
  return {
    ruler: { ...measures, axis: height - ruler, underside: height },
    lanes: [0, pitch].map((top) => {
      const axis = top + pitch - floor;
      return {
        ...measures,
        axis,
        ground: axis - pole,
        tray: { x: inset, y: top + inset, width: width - 2 * inset, height: tray },
        floor: { x: 0, y: axis, width, height: floor },
      };
    }),
  };
}

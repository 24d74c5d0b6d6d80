import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { StageSize } from '#ui/drawing/index.ts';
import { EVENTS } from './events.ts';

export const HEIGHT = { wide: 424, narrow: 424 };

const WIDE = { margin: 20, query: 31, heading: 50, plinth: 39, scale: 0.84 };
const NARROW = { margin: 8, query: 32, heading: 52, plinth: 36, scale: 0.76 };
/** The room for a range's arrow and the labels of its ends. */
const RANGE = 32;
const ARROW_GAP = 9;
const LINE = 18;

/** The measures of one set, in px. */
export interface Row {
  /** The position of the gap that has this many events before it. */
  readonly x: (gap: number) => number;
  readonly scale: number;
  readonly heading: number;
  /** The top of the events and their notes, where they stand, and the bottom of their plinths. */
  readonly top: number;
  readonly feet: number;
  readonly bottom: number;
  /** The range's arrow, and the top of its labels. */
  readonly arrow: number;
  readonly ends: number;
}

/** Lays out two sets with their text on the outside, which leaves the way between them clear. */
export function layOut({ width, height, isNarrow }: StageSize, hasNotes: boolean): readonly [upper: Row, lower: Row] {
  const { margin, query, heading, plinth, scale } = isNarrow ? NARROW : WIDE;
  const rise = plinth + JOB_SIZE.height * scale + (hasNotes ? LINE : 0) + 4;
  const x = (gap: number): number => margin + ((width - 2 * margin) * gap) / EVENTS.length;
  const standingOn = (bottom: number) => ({ x, scale, bottom, feet: bottom - plinth, top: bottom - rise });
  // A question with notes has no labels on its range, so the notes can take their line.
  const top = query + heading + RANGE - (hasNotes && !isNarrow ? LINE : 0);
  const floor = height - heading - RANGE - 4;
  return [
    { ...standingOn(top + rise), heading: query, arrow: top - ARROW_GAP, ends: top - RANGE },
    { ...standingOn(floor), heading: floor + RANGE, arrow: floor + ARROW_GAP, ends: floor + RANGE - LINE },
  ];
}

import { grid, type Rect, type StageSize } from '#ui/drawing/index.ts';
import { EXPECTED } from './scenario.ts';

export const HEIGHT = { wide: 360, narrow: 380 };
const HEADING = 26;
const NARROW_ROUTE = 70;

interface Layout {
  /** One position in KEYS, counted from 0, across both columns. */
  readonly row: (index: number) => Rect;
  /** The job's three stops: the source key, the script and the destination key. */
  readonly stop: (index: number) => Rect;
}

/** The job's route runs beside the wires, or under them on a phone. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const rows = { rows: EXPECTED.length, gap: isNarrow ? 5 : 8 };
  if (isNarrow) {
    return {
      row: grid({ x: 0, y: HEADING, width, height: height - HEADING - NARROW_ROUTE - 12 }, rows),
      stop: grid({ x: 0, y: height - NARROW_ROUTE, width, height: NARROW_ROUTE }, { columns: 3, gap: 18 }),
    };
  }
  const route = Math.round(width * 0.22);
  return {
    row: grid({ x: 0, y: HEADING, width: width - route - 32, height: height - HEADING - 3 }, rows),
    stop: grid({ x: width - route, y: 0, width: route, height }, { rows: 3, gap: 36 }),
  };
}

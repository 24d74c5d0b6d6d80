import { over, WORKER_SIZE, type Route } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
export const COLUMNS = 4;
/** The floor holds the retention control. */
const FLOOR_DEPTH = 56;
const LABEL_HEIGHT = 20;
const WIDE = { rim: 120, row: 61, scale: 0.78 };
const NARROW = { rim: 104, row: 50, scale: 0.6 };

/** Gives the point where the job with an index stands. */
type Cells = (index: number) => Point;

export interface Layout extends Readonly<Record<'floor' | 'row' | 'scale', number>> {
  readonly tank: Rect;
  readonly evicted: Rect;
  readonly producer: Point;
  /** Numbered from the bottom of the tank. */
  readonly tankCell: Cells;
  /** Where a refused job hits the lid. */
  readonly lid: Point;
  readonly producerCell: Cells;
  readonly evictedCell: Cells;
  /** Goes over the rim whenever a wall is in the way. */
  readonly route: Route;
}

export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const { rim, row, scale } = isNarrow ? NARROW : WIDE;
  const floor = height - FLOOR_DEPTH;
  const side = Math.round(isNarrow ? width / 3 : Math.max(width * 0.26, width / 2 - 160));
  const tank = { x: side, y: rim, width: width - side - (isNarrow ? (width - 250) / 12 : side), height: floor - rim };
  const pitch = Math.min(side / 2 - 1, isNarrow ? 50 : 62);
  const columnX = (column: number): number => tank.x + 2 + ((column + 0.5) * (tank.width - 4)) / COLUMNS;
  const square =
    (x: number, bottom: number, across = pitch): Cells =>
    (index) => ({ x: x + (0.5 - (index % 2)) * across, y: bottom - (index < 2 ? row : 0) });
  const evictedX = isNarrow ? side / 2 : width - side / 2;
  const evictedHeight = 2 * row + LABEL_HEIGHT + 14;
  const wallsBefore = ({ x }: Point): number => Number(x > tank.x) + Number(x > tank.x + tank.width);
  return {
    floor,
    row,
    scale,
    tank,
    evicted: { x: evictedX - pitch, y: floor - evictedHeight, width: 2 * pitch, height: evictedHeight },
    producer: isNarrow ? { x: 36, y: 62 } : { x: side / 2, y: floor },
    tankCell: (index) => ({ x: columnX(index % COLUMNS), y: floor - 6 - row * Math.floor(index / COLUMNS) }),
    lid: { x: columnX(2), y: rim - 2 },
    producerCell: isNarrow
      ? square(side / 2 - 4, floor - evictedHeight - 8, pitch - 4)
      : square(side / 2, floor - WORKER_SIZE.height),
    evictedCell: square(evictedX, floor - 8),
    route: (from, to) => (wallsBefore(from) === wallsBefore(to) ? [from, to] : over(rim - 8)(from, to)),
  };
}

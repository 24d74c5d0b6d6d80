/** Layout arithmetic that drawings share. Everything is in px. */
import type { Point, Rect } from './types.ts';

type Side = 'top' | 'right' | 'bottom' | 'left' | 'centre';

/** How far a scene keeps its text from the sides of a stage. The narrowest have none to spare. cast.css does the same. */
export const edgeMargin = (width: number): number => Math.min(Math.max(width / 10 - 29, 2), 8);

/** Shrinks a rectangle on every side, or by a different amount vertically. */
export function inset({ x, y, width, height }: Rect, across: number, down = across): Rect {
  return { x: x + across, y: y + down, width: width - 2 * across, height: height - 2 * down };
}

/** The middle of one side of a rectangle, moved outwards by `gap`. Use it for the ends of arrows and for labels. */
export function anchor({ x, y, width, height }: Rect, side: Side, gap = 0): Point {
  return {
    x: side === 'left' ? x - gap : side === 'right' ? x + width + gap : x + width / 2,
    y: side === 'top' ? y - gap : side === 'bottom' ? y + height + gap : y + height / 2,
  };
}

/** A rectangle of the given size, centred on a point. */
export function centred({ x, y }: Point, width: number, height: number): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

interface GridOptions {
  /** Both default to 1. */
  readonly columns?: number;
  readonly rows?: number;
  /** Defaults to 8. */
  readonly gap?: number;
}

/** Divides an area into equal cells. @returns the cell at an index, counted along each row in turn */
export function grid(area: Rect, { columns = 1, rows = 1, gap = 8 }: GridOptions): (index: number) => Rect {
  const width = (area.width - gap * (columns - 1)) / columns;
  const height = (area.height - gap * (rows - 1)) / rows;
  return (index) => ({
    x: area.x + (width + gap) * (index % columns),
    y: area.y + (height + gap) * Math.floor(index / columns),
    width,
    height,
  });
}

import { grid, inset, type Rect, type StageSize } from '#ui/drawing/index.ts';

export const HEIGHT = 380;
export const ROWS = 5;
/** Where the columns end and the outcome or the timeline begins. */
export const FOOT = 302;
const HEADER = 46;
const PITCH = 50.5;

export interface Column {
  readonly box: Rect;
  /** The card in a row, which is 42 px tall unless a height is given. */
  readonly card: (row: number, height?: number) => Rect;
}

/** One of three equal columns. Rows line up across them. */
export function column({ width, isNarrow }: StageSize, index: number): Column {
  const [gap, padding] = isNarrow ? [width * 0.045, 6] : [width * 0.08, 14];
  const box = grid({ x: 0, y: 0, width, height: FOOT }, { columns: 3, gap })(index);
  return {
    box,
    card: (row, height = 42) => inset({ ...box, y: HEADER + (row + 0.5) * PITCH - height / 2, height }, padding, 0),
  };
}

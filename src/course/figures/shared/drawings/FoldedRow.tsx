import { Job, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

/**
 * The column of a job in a row with room for `capacity` cards, or undefined if it is folded away.
 * A row that is too long keeps its front and its last job, so that a job added to the back is always drawn.
 */
export function foldedColumn(index: number, length: number, capacity: number): number | undefined {
  if (length <= capacity || index < capacity - 2) return index;
  return index === length - 1 ? capacity - 1 : undefined;
}

interface FoldProps {
  readonly length: number;
  /** At least 3. */
  readonly capacity: number;
  readonly slot: (column: number) => Rect;
}

/** Stands in for the jobs that `foldedColumn` leaves out. */
export function Fold({ length, capacity, slot }: FoldProps): ReactNode {
  if (length <= capacity) return null;
  return <Job name={`${length - capacity + 1} more`} look="ghost" tone="muted" {...slot(capacity - 2)} />;
}

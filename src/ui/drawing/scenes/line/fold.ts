import { range } from 'd3-array';

/** One job, or a gap that stands for several. `at` is the middle of the cell, in slots from the front. */
export interface Cell {
  readonly ranks: readonly number[];
  readonly isGap: boolean;
  readonly at: number;
}

/** A gap's width, in slots. */
export const GAP_WIDTH = 0.7;
/**
 * How far the line may extend into its margin to show a watched job, in slots. Three jobs and three gaps need 5.1
 * slots, and the narrowest phones have five.
 */
const OVERHANG = 0.11;

function toCells(count: number, shown: ReadonlySet<number>): Cell[] {
  const cells: Cell[] = [];
  let [next, edge] = [0, 0];
  function append(ranks: number[], isGap: boolean): void {
    const width = isGap ? GAP_WIDTH : 1;
    cells.push({ ranks, isGap, at: edge + width / 2 });
    edge += width;
  }
  for (const rank of [...[...shown].toSorted((a, b) => a - b), count]) {
    if (rank > next) append(range(next, rank), true);
    if (rank < count) append([rank], false);
    next = rank + 1;
  }
  return cells;
}

const endOf = (cells: readonly Cell[]): number => cells.at(-1)!.at + (cells.at(-1)!.isGap ? GAP_WIDTH : 1) / 2;

/**
 * Fits a line of jobs into a number of slots by folding some into gaps. It keeps the head, then the jobs at `kept` and
 * `watched`, then the last job, then the one behind `kept`, and then as many from the front as fit.
 */
export function fold(count: number, slots: number, kept = 0, watched = 0): Cell[] {
  if (count <= slots) return toCells(count, new Set(range(count)));
  const shown = new Set([0]);
  for (const rank of [kept, watched, count - 1, kept + 1, ...range(1, Math.ceil(slots))]) {
    const room = rank === watched ? slots + OVERHANG : slots;
    if (rank < count && endOf(toCells(count, new Set([...shown, rank]))) <= room) shown.add(rank);
  }
  return toCells(count, shown);
}

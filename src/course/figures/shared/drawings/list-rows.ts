import { range } from 'd3-array';

/** A job's rank, or the ranks of the jobs that a row stands for. */
export type Row = { readonly rank: number } | { readonly hidden: readonly number[] };

/**
 * The rows of a list that has room for only `capacity`. It leaves out the middle of each tier first, so that every tier
 * stays in view, and never the head, the last job or the job at `kept`.
 * @param tiers each job's priority, in run order
 */
export function listRows(tiers: readonly number[], capacity: number, kept = 0): Row[] {
  const shown = new Set(tiers.keys());
  const isMiddle = (rank: number): boolean => tiers[rank - 1] === tiers[rank] && tiers[rank + 1] === tiers[rank];
  const optional = [...shown].slice(1, -1).filter((rank) => rank !== kept);
  const toRows = (): Row[] =>
    [...shown].flatMap((rank, index, ranks): Row[] => {
      const hidden = range((ranks[index - 1] ?? -1) + 1, rank);
      return hidden.length > 0 ? [{ hidden }, { rank }] : [{ rank }];
    });
  for (const rank of [...optional.filter(isMiddle), ...optional]) {
    if (toRows().length <= capacity) break;
    shown.delete(rank);
  }
  return toRows();
}

/** A job's rank, or the number of jobs that a row stands for. */
export type Row = { readonly rank: number } | { readonly hidden: number };

/**
 * The rows of a list that has room for only `capacity`, which must be at least 3, or 5 with a rank to keep.
 * It shows the front of the list, the last job and the job at `kept`, and counts the rest.
 */
export function listRows(length: number, capacity: number, kept = 0): Row[] {
  for (let front = length; ; front -= 1) {
    const ranks = Array.from({ length }, (_, rank) => rank).filter(
      (rank) => rank < front || rank === kept || rank === length - 1,
    );
    const rows = ranks.flatMap((rank, index): Row[] => {
      const hidden = rank - (ranks[index - 1] ?? -1) - 1;
      return hidden > 0 ? [{ hidden }, { rank }] : [{ rank }];
    });
    if (rows.length <= capacity || front <= 1) return rows;
  }
}

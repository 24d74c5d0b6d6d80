/** Gives each item, in order, the first row where it is at least `spacing` px from every other item. */
export function stackRows(xs: readonly number[], spacing: number): number[] {
  const rows: number[][] = [];
  return xs.map((x) => {
    const free = rows.findIndex((row) => row.every((other) => Math.abs(other - x) >= spacing));
    const index = free === -1 ? rows.length : free;
    (rows[index] ??= []).push(x);
    return index;
  });
}

type Span = readonly [start: number, end: number];

/** Deals spans out to rows in turn, skipping rows where they would overlap. A span that fits nowhere gets undefined. */
export function assignRows(spans: readonly Span[], count: number): (number | undefined)[] {
  const rows = Array.from({ length: count }, (): Span[] => []);
  return spans.map(([start, end], index) => {
    const row = rows
      .map((_, offset) => (index + offset) % count)
      .find((each) => rows[each]!.every(([from, to]) => end <= from || to <= start));
    if (row !== undefined) rows[row]!.push([start, end]);
    return row;
  });
}

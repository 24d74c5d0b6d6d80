/** A label by its middle and its width, in px. */
export interface Span {
  readonly x: number;
  readonly width: number;
}

/** Pushes each label away from the one before it, in a direction, starting from an edge. */
function push(xs: readonly number[], spans: readonly Span[], edge: number, direction: 1 | -1): number[] {
  const pushed = [...xs];
  const order = direction > 0 ? [...xs.keys()] : [...xs.keys()].toReversed();
  for (const index of order) {
    const half = (direction * spans[index]!.width) / 2;
    pushed[index] = (direction > 0 ? Math.max : Math.min)(xs[index]!, edge + half);
    edge = pushed[index] + half;
  }
  return pushed;
}

/**
 * Moves labels sideways until none overlaps another or an edge. They stay in order, and must be given from left to right.
 * @returns how far each has moved, or undefined if any would have to move further than `limit`
 */
export function spread(spans: readonly Span[], left: number, right: number, limit: number): number[] | undefined {
  if (spans.length === 0) return [];
  if (spans.reduce((sum, { width }) => sum + width, 0) > right - left) return undefined;
  const xs = spans.map(({ x }) => x);
  const rightwards = push(push(xs, spans, left, 1), spans, right, -1);
  const leftwards = push(push(xs, spans, right, -1), spans, left, 1);
  // The average of two arrangements without overlaps has none either, and shares the movement out evenly.
  const shifts = xs.map((x, index) => (rightwards[index]! + leftwards[index]!) / 2 - x);
  return shifts.every((shift) => Math.abs(shift) <= limit) ? shifts : undefined;
}

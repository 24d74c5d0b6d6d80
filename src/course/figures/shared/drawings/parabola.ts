import type { Point } from '#ui/drawing/index.ts';

interface HopSpec {
  /** In ms. */
  readonly from: number;
  readonly to: number;
  readonly x: (ms: number) => number;
  /** The ground, and the height above it, in px. */
  readonly y: number;
  readonly rise: number;
}

interface Hop {
  readonly pointAt: (time: number) => Point;
  /** Path data for the part that has been travelled by a time. */
  readonly trail: (time: number) => string;
}

/** A parabola from one attempt to the next. */
export function hopOf({ from, to, x, y, rise }: HopSpec): Hop {
  const shareAt = (time: number): number => Math.min(Math.max((time - from) / (to - from || 1), 0), 1);
  const xAt = (share: number): number => x(from + share * (to - from));
  function pointAt(time: number): Point {
    const share = shareAt(time);
    return { x: xAt(share), y: y - 4 * rise * share * (1 - share) };
  }
  function trail(time: number): string {
    if (time <= from) return '';
    const [share, end] = [shareAt(time), pointAt(time)];
    // Any part of a parabola is a quadratic curve whose control point is halfway across, on the first tangent.
    return `M${x(from)},${y}Q${xAt(share / 2)},${y - 2 * rise * share} ${end.x},${end.y}`;
  }
  return { pointAt, trail };
}

/** The paths that jobs take, as lists of points, so that a job and the arrow that it follows share one shape. */
import { cumsum, pairs, range } from 'd3-array';
import type { Point } from '../types.ts';

export type Route = (from: Point, to: Point) => readonly Point[];

const SAMPLES = 20;
/** The radius of a turn, in px. */
const TURN = 34;

const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

/** Samples a Bézier curve of any order. */
function curve(...controls: readonly Point[]): Point[] {
  return range(SAMPLES + 1).map((step) => {
    const points = [...controls];
    for (let last = points.length - 1; last > 0; last -= 1)
      for (let index = 0; index < last; index += 1)
        points[index] = between(points[index]!, points[index + 1]!, step / SAMPLES);
    return points[0]!;
  });
}

/** An arc that comes straight down at its end, from about `lift` px above the higher of its two ends. */
export const hop =
  (lift: number): Route =>
  (from, to) => {
    const y = Math.min(from.y, to.y) - lift / 0.75;
    return curve(from, { x: from.x + (to.x - from.x) * 0.2, y }, { x: to.x, y }, to);
  };

/** Up to the height `y`, along it, and then down. It passes over everything below `y`. */
export const over =
  (y: number): Route =>
  (from, to) => {
    const top = Math.min(y, from.y, to.y);
    const turn = (end: Point, other: Point): Point[] => {
      const radius = Math.min(TURN, end.y - top, Math.abs(other.x - end.x) / 2);
      const corner = { x: end.x, y: top };
      return curve({ x: end.x, y: top + radius }, corner, { x: end.x + Math.sign(other.x - end.x) * radius, y: top });
    };
    return [from, ...turn(from, to), ...turn(to, from).toReversed(), to];
  };

/** An S-curve that leaves and arrives vertically. */
export const drop: Route = (from, to) => {
  const y = (from.y + to.y) / 2;
  return curve(from, { x: from.x, y }, { x: to.x, y }, to);
};

/** Returns a function that gives the point at a share of the path's length, from 0 to 1. */
export function follow(points: readonly Point[]): (share: number) => Point {
  const lengths = pairs(points, (a, b) => Math.hypot(b.x - a.x, b.y - a.y));
  const ends = cumsum(lengths);
  return (share) => {
    const distance = Math.min(share, 1) * ends.at(-1)!;
    const index = ends.findIndex((end) => end >= distance);
    return between(points[index + 1]!, points[index]!, (ends[index]! - distance) / (lengths[index] || 1));
  };
}

/** SVG path data through the points. */
export const toPath = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join('L')}`;

import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { Point, Rect } from './types.ts';

/** Where a line lies: `y` for a horizontal one, or `x` for a vertical one. */
export type Side = { readonly x: number; readonly y?: never } | { readonly y: number; readonly x?: never };

/** A scale along one side of an area. `across` is in px from the area's top, or from its left if the track is vertical. */
export interface Track {
  readonly scale: ScaleLinear<number, number>;
  /** For a `Drag`. */
  readonly axis: 'x' | 'y';
  /** The area's size across the scale, in px. */
  readonly breadth: number;
  point(value: number, across?: number): Point;
  /** A `Lane` or `Bar` between two values. By default it fills the rest of the breadth. */
  span(from: number, to: number, across?: number, thickness?: number): Rect;
  /** The scale and position for an `Axis` or a `Handle`. */
  side(across: number): Side & Pick<Track, 'scale'>;
}

/** Lets one drawing run from left to right on a laptop and from top to bottom on a phone. */
export function createTrack(area: Rect, domain: readonly [number, number], isVertical: boolean): Track {
  const [start, length, edge, breadth] = isVertical
    ? [area.y, area.height, area.x, area.width]
    : [area.x, area.width, area.y, area.height];
  const scale = scaleLinear(domain, [start, start + length]);
  const point = (value: number, across = 0): Point =>
    isVertical ? { x: edge + across, y: scale(value) } : { x: scale(value), y: edge + across };
  return {
    scale,
    axis: isVertical ? 'y' : 'x',
    breadth,
    point,
    span(from, to, across = 0, thickness = breadth - across) {
      const extent = Math.abs(scale(to) - scale(from));
      const size = isVertical ? { width: thickness, height: extent } : { width: extent, height: thickness };
      return { ...point(scale(from) < scale(to) ? from : to, across), ...size };
    },
    side: (across) => (isVertical ? { scale, x: edge + across } : { scale, y: edge + across }),
  };
}

/** The timeline's fixed measurements. Everything is in px. */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { JOB_SIZE, labelSize } from '../../cast/index.ts';
import type { Rect } from '../../types.ts';

const SIZES = {
  wide: { margin: 44, header: 58, pole: 20, ruler: 24, sleeps: 52, tray: 92, inset: 8, label: 74 },
  narrow: { margin: 22, header: 54, pole: 14, ruler: 21, sleeps: 47, tray: 84, inset: 4, label: 61 },
};
/** Between a job's labels and the feet of the job above. */
const CLEARANCE = 6;

export interface Measures {
  readonly width: number;
  readonly isNarrow: boolean;
  /** Maps a time to its place on the axis. */
  readonly x: ScaleLinear<number, number>;
  /** The bottom of the clock's row. */
  readonly header: number;
  /** Where the lowest jobs stand. */
  readonly ground: number;
  /** The top and the bottom of the ruler. Jobs are above it, and sleeps below. */
  readonly axis: number;
  readonly underside: number;
  readonly tray: Rect;
  readonly jobScale: number;
  /** A full-sized job with its two lines of labels, and the distance between two levels of them. */
  readonly jobHeight: number;
  readonly pitch: number;
  readonly labelWidth: number;
}

export function measureTimeline(
  width: number,
  height: number,
  isNarrow: boolean,
  domain: readonly [number, number],
  extraDepth = 0,
): Measures {
  const size = SIZES[isNarrow ? 'narrow' : 'wide'];
  const tray = { x: size.inset, y: height - size.inset - size.tray, width: width - 2 * size.inset, height: size.tray };
  const underside = tray.y - size.sleeps - extraDepth;
  const axis = underside - size.ruler;
  const jobScale = Math.round(100 * (isNarrow ? Math.min(width / 460, 0.8) : Math.min(width / 640, 0.94))) / 100;
  const jobHeight = JOB_SIZE.height * jobScale + 2 * (labelSize(isNarrow) + 2) + 2;
  return {
    width,
    isNarrow,
    x: scaleLinear(domain, [size.margin, width - size.margin]),
    header: size.header,
    ground: axis - size.pole,
    axis,
    underside,
    tray,
    jobScale,
    jobHeight,
    pitch: jobHeight + CLEARANCE,
    // The smallest phones have no room for a gap between labels.
    labelWidth: isNarrow && width >= 350 ? size.label + 4 : size.label,
  };
}

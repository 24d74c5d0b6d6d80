import { sum } from 'd3-array';
import { JOB_SIZE, over, WORKER_SIZE, type Route } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import { hasArrivals, hasJobs } from './cards.ts';
import type { LaneName, TourDefinition } from './stop.ts';

/** In px. A key's name is beside its contents, or above them on a phone. Redis stands in the aisle. */
const WIDE = { margin: 18, gap: 8, line: 18, nameWidth: 140, nameHeight: 4, tile: 44, aisle: 0.22, character: 8.5 };
const NARROW = { margin: 6, gap: 5, line: 16, nameWidth: 6, nameHeight: 19, tile: 36, aisle: 0.2, character: 8 };
/** The height of the floor without any lines of code. */
const FLOOR = 40;
const CODE_PADDING = 8;
const PADDING = 4;

export interface TrayBox extends Rect {
  readonly lane: LaneName;
  /** Where the contents start, where they stand, and their vertical middle. */
  readonly left: number;
  readonly feet: number;
  readonly middle: number;
  /** How many lines of text fit under a job. */
  readonly scoreLines: number;
}

export interface Layout {
  readonly trays: readonly TrayBox[];
  readonly redis: Point & { readonly scale: number; readonly top: number };
  readonly aisle: number;
  /** The scale of a job, and its height with its name. */
  readonly scale: number;
  readonly jobHeight: number;
  readonly line: number;
  readonly isNarrow: boolean;
}

/** The height of the drawing, in px. The minimum leaves the debugger enough room. */
export function stageHeight({ lanes }: TourDefinition): { readonly wide: number; readonly narrow: number } {
  return lanes.length > 2 ? { wide: lanes.length > 3 ? 430 : 390, narrow: 424 } : { wide: 310, narrow: 350 };
}

function countScoreLines(lane: LaneName, tour: TourDefinition): number {
  if (lane === 'prioritized') return hasArrivals(tour) ? 2 : 1;
  // A tour of the delayed set alone is about tie-breakers.
  if (lane === 'delayed') return tour.lanes.length === 1 ? 2 : 1;
  return hasJobs(lane) && tour.lanes.includes('repeat') ? 1 : 0;
}

/** How many rows monospaced text takes when it wraps at spaces. */
function countRows(text: string, columns: number): number {
  return text.match(new RegExp(`.{1,${columns}}(?: |$)|.{${columns}}`, 'g'))?.length ?? 1;
}

/** Stacks the trays above the floor, with jobs as big as will fit. */
export function layOut(
  tour: TourDefinition,
  statements: readonly string[],
  { width, height, isNarrow }: StageSize,
): Layout {
  const { margin, gap, line, nameWidth, nameHeight, tile, aisle: share, character } = isNarrow ? NARROW : WIDE;
  const columns = Math.max(Math.floor((width - 2 * (margin + CODE_PADDING)) / character), 1);
  const floor = height - FLOOR - line * Math.max(...statements.map((text) => countRows(text, columns)));
  const aisle = Math.max(share * width, 68);
  const fixedHeight = (lane: LaneName): number =>
    nameHeight + PADDING + (hasJobs(lane) ? line * (1 + countScoreLines(lane, tour)) : tile);
  const spare = floor - gap - sum(tour.lanes, (lane) => fixedHeight(lane) + gap);
  const jobLanes = tour.lanes.filter(hasJobs).length;
  const body = Math.min(spare / jobLanes, JOB_SIZE.height * (isNarrow ? 0.8 : 1));
  const slack = (spare - body * jobLanes) / tour.lanes.length;
  const heights = tour.lanes.map((lane) => fixedHeight(lane) + (hasJobs(lane) ? body : 0) + slack);
  const trays = tour.lanes.map((lane, index): TrayBox => {
    const y = gap * (index + 1) + sum(heights.slice(0, index));
    const scoreLines = countScoreLines(lane, tour);
    const feet = y + heights[index]! - PADDING - slack / 2 - scoreLines * line;
    const middle = feet - (hasJobs(lane) ? body : tile) / 2;
    return {
      lane,
      x: margin,
      y,
      width: width - margin - aisle,
      height: heights[index]!,
      left: margin + nameWidth,
      feet,
      middle,
      scoreLines,
    };
  });
  const scale = isNarrow ? 0.8 : 1.3;
  const redis = { x: width - aisle / 2, y: floor, scale, top: floor - scale * WORKER_SIZE.height };
  return { trays, redis, aisle, scale: body / JOB_SIZE.height, jobHeight: body + line + 1, line, isNarrow };
}

const transpose = ({ x, y }: Point): Point => ({ x: -y, y: -x });

/** A route that goes right as far as `x`, then up or down, and then left. */
export const around =
  (x: number): Route =>
  (from, to) =>
    over(-x)(transpose(from), transpose(to)).map(transpose);

import { sum } from 'd3-array';
import { JOB_SIZE, over, type Route } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import { hasArrivals, hasJobs } from './cards.ts';
import type { LaneName, TourDefinition } from './stop.ts';

/** In px. A key's name is beside its contents, or above them on a phone. The script stands in the aisle. */
const WIDE = { margin: 18, gutter: 42, aisle: 124, gap: 10, line: 18, nameWidth: 144, nameHeight: 7, tile: 44 };
const NARROW = { margin: 6, gutter: 28, aisle: 70, gap: 6, line: 16, nameWidth: 6, nameHeight: 25, tile: 36 };
const SHEET = { wide: { width: 92, height: 64 }, narrow: { width: 50, height: 62 } };
const MAX_SCALE = 0.8;
/** The height of the floor without any lines of code. */
const FLOOR = 40;
const CODE_PADDING = 8;
const PADDING = 5;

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
  /** The sheet of paper that stands for the script. */
  readonly sheet: Rect;
  readonly floor: number;
  readonly margin: number;
  /** The scale of a job, and its height with its name. */
  readonly scale: number;
  readonly jobHeight: number;
  readonly line: number;
  readonly isNarrow: boolean;
}

/** The height of the drawing, in px. The minimum leaves the debugger enough room. */
export function stageHeight({ lanes }: TourDefinition): { readonly wide: number; readonly narrow: number } {
  if (lanes.length > 3) return { wide: 414, narrow: 460 };
  return lanes.length > 2 ? { wide: 390, narrow: 424 } : { wide: 310, narrow: 350 };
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
  hasChecks: boolean,
  { width, height, isNarrow }: StageSize,
): Layout {
  const { margin, gutter, aisle, gap, line, nameWidth, nameHeight, tile } = isNarrow ? NARROW : WIDE;
  const x = hasChecks ? gutter : margin;
  const character = isNarrow ? 8 : 8.5;
  const columns = Math.max(Math.floor((width - 2 * (margin + CODE_PADDING)) / character), 1);
  const floor = height - FLOOR - line * Math.max(...statements.map((text) => countRows(text, columns)));
  const fixedHeight = (lane: LaneName): number =>
    nameHeight + PADDING + (hasJobs(lane) ? line * (1 + countScoreLines(lane, tour)) : tile);
  const spare = floor - gap - sum(tour.lanes, (lane) => fixedHeight(lane) + gap);
  const jobLanes = tour.lanes.filter(hasJobs).length;
  const body = Math.min(spare / jobLanes, JOB_SIZE.height * MAX_SCALE);
  const slack = (spare - body * jobLanes) / tour.lanes.length;
  const heights = tour.lanes.map((lane) => fixedHeight(lane) + (hasJobs(lane) ? body : 0) + slack);
  const trays = tour.lanes.map((lane, index): TrayBox => {
    const y = gap * (index + 1) + sum(heights.slice(0, index));
    const scoreLines = countScoreLines(lane, tour);
    const feet = y + heights[index]! - PADDING - slack / 2 - scoreLines * line;
    const middle = feet - (hasJobs(lane) ? body : tile) / 2;
    return {
      lane,
      x,
      y,
      width: width - x - aisle,
      height: heights[index]!,
      left: x + nameWidth,
      feet,
      middle,
      scoreLines,
    };
  });
  const size = isNarrow ? SHEET.narrow : SHEET.wide;
  const sheet = { ...size, x: width - (aisle + size.width) / 2, y: floor - size.height };
  const scale = body / JOB_SIZE.height;
  return { trays, sheet, floor, margin, scale, jobHeight: body + line + 1, line, isNarrow };
}

const transpose = ({ x, y }: Point): Point => ({ x: -y, y: -x });

/** A route that goes right as far as `x`, then up or down, and then left. */
export const around =
  (x: number): Route =>
  (from, to) =>
    over(-x)(transpose(from), transpose(to)).map(transpose);

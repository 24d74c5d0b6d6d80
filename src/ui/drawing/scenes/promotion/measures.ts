/** The measurements of the delayed row and of the line under it. Everything is in px. */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { JOB_SIZE } from '../../cast/index.ts';
import type { StageSize } from '../../stage-context.ts';
import { GAP_WIDTH } from '../line/fold.ts';
import { measureLine, type Measures as LineMeasures } from '../line/measures.ts';
import type { PromotionContents } from './types.ts';

const SIZES = {
  wide: { title: 38, clock: 52, handle: 44, ruler: 25, margin: 16, divide: 22, minSlot: 62, job: 0.96, block: 26 },
  narrow: { title: 29, clock: 44, handle: 40, ruler: 21, margin: 4, divide: 8, minSlot: 42, job: 0.78, block: 24 },
};
/** The share of a slot that an empty key keeps when the other needs the room. */
const EMPTY_KEY = 0.55;
/** How many jobs the line has room for, on a stage that is wide enough. */
const CAPACITY = 6;
/** The room that a clock needs before the first job. */
const CLOCK_MARGIN = 34;

export interface Measures {
  /** Maps a position in the delayed row to the left edge of its slot. */
  readonly slots: ScaleLinear<number, number>;
  /** The middle of the row for the clock, or for the figure's own handle. */
  readonly header: number;
  /** The top of the delayed jobs' labels. */
  readonly top: number;
  /** The top and the bottom of the ruler, on which the delayed jobs stand. */
  readonly axis: number;
  readonly underside: number;
  /** The two parts of the line, each measured as a line of its own. */
  readonly list: LineMeasures;
  readonly set: LineMeasures;
}

const leastFor = (jobs: readonly unknown[]): number => Math.min(jobs.length || EMPTY_KEY, 1 + GAP_WIDTH);

/** Shares the line's slots evenly between the list and the set, until one needs more and the other can spare it. */
function countListSlots({ list, set }: PromotionContents, slots: number): number {
  if (!list || !set) return list ? slots : 0;
  const wanted = Math.max(list.length, Math.min(Math.floor(slots / 2), slots - set.length));
  const fair =
    list.length + set.length > slots ? Math.min(list.length, Math.max(slots / 2, slots - set.length)) : wanted;
  return Math.max(Math.min(fair, slots - leastFor(set)), leastFor(list));
}

/** Measures the scene. */
export function measurePromotion(
  { width, height, isNarrow }: StageSize,
  contents: PromotionContents,
  hasClock: boolean,
): Measures {
  const { delayed, list, set, worker } = contents;
  const size = SIZES[isNarrow ? 'narrow' : 'wide'];
  const margin = size.margin + (hasClock ? CLOCK_MARGIN : 0);
  const slots = scaleLinear([0, Math.max(delayed.length, 1)], [margin, width - size.margin]);

  const line = measureLine({ x: 0, y: 0, width, height }, isNarrow, { set: [], capacity: 1, levels: 2 }, false);
  const left = worker ? line.set.x : margin;
  const divide = list && set ? size.divide : 0;
  const room = width - size.margin - left - divide;
  const count = worker ? Math.min(Math.floor(room / size.minSlot), CAPACITY) : Math.max(delayed.length, 1);
  const slot = room / count;
  const listSlots = countListSlots(contents, count);

  const jobScale = Math.min(size.job, Math.floor((100 * slot) / 62) / 100);
  const jobHeight = JOB_SIZE.height * jobScale + line.lineHeight + 2;
  const headerHeight = hasClock ? size.clock : size.handle;
  const top = size.title + headerHeight;
  const axis = Math.round(top + jobHeight + (set ? line.lineHeight : 0));
  const shared: LineMeasures = {
    ...line,
    slot,
    jobScale,
    jobHeight,
    plinthWidth: Math.round(slot * 0.92),
    unit: size.block,
    levels: scaleLinear([0, 1], [line.floor, line.floor - size.block]),
    list: list && { floor: line.floor, bottom: height },
  };
  // The small additions keep a rounding error from costing a slot.
  return {
    slots,
    header: size.title + headerHeight / 2 - 2,
    top,
    axis,
    underside: axis + size.ruler,
    list: { ...shared, set: { x: left, slots: listSlots + 0.001 } },
    set: { ...shared, set: { x: left + listSlots * slot + divide, slots: count - listSlots + 0.001 } },
  };
}

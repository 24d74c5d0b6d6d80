/** The line's fixed measurements, which do not depend on where its jobs are. Everything is in px. */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { JOB_SIZE, labelSize, WORKER_SIZE } from '../../cast/index.ts';
import { edgeMargin } from '../../layout.ts';
import type { Point, Rect } from '../../types.ts';
import type { LineContents, PlinthShape, ScoredJob } from './types.ts';

const SIZES = {
  wide: { minSlot: 62, maxSlot: 140, margin: 14, gate: 40, job: 1.08, smallJob: 0.9, row: 21, verdict: 62, block: 76 },
  narrow: {
    minSlot: 43,
    maxSlot: 104,
    margin: 7,
    gate: 30,
    job: 0.82,
    smallJob: 0.82,
    row: 18,
    verdict: 50,
    block: 58,
  },
};
const SHELVES = {
  wide: { x: 31, top: 30, pitch: 33, rows: 4, scale: 0.58 },
  narrow: { x: 21, top: 25, pitch: 27, rows: 3, scale: 0.48 },
};
const CAPTION_ROW = 18;
/** The shortest plinth that can hold a label. */
const MIN_PLINTH = 36;
/** How much taller a broken plinth is than the tallest whole one. */
const BREAK = 8;
/** The thickest sliver, as a share of one block. */
const MAX_SLIVER = 0.26;
/** What each arrival adds where there is a row of arrivals, which has only a few. */
const SLIVER_STEP = 0.075;

export interface Measures {
  readonly area: Rect;
  readonly isNarrow: boolean;
  readonly floor: number;
  /** The top of each row of text on the floor. */
  readonly rows: Readonly<Record<'scores' | 'brackets' | 'key', number>>;
  readonly worker: Point & { readonly scale: number; readonly top: number };
  readonly shelf: (typeof SHELVES)['wide'] & { readonly bottom: number; readonly isGrown?: boolean };
  readonly slot: number;
  readonly plinthWidth: number;
  /** The list has a platform of its own above the set. Its jobs stand at `floor`. */
  readonly list: Readonly<Record<'floor' | 'bottom', number>> | undefined;
  readonly set: { readonly x: number; readonly slots: number };
  readonly gate: { readonly x: number; readonly height: number };
  readonly jobScale: number;
  /** From a job's feet to the top of its name. */
  readonly jobHeight: number;
  /** The height of one line of a label. */
  readonly lineHeight: number;
  /** Maps a priority or a plain score to the top of its plinth. */
  readonly levels: ScaleLinear<number, number>;
  /** The height of one block of priority. */
  readonly unit: number;
  /** Where the jobs in the row of arrivals stand. */
  readonly arrivalsY: number;
}

/** Measures the line for an area. @param hasPriorities whether plinths are made of blocks, as opposed to plain scores */
export function measureLine(area: Rect, isNarrow: boolean, contents: LineContents, hasPriorities: boolean): Measures {
  const size = { ...SIZES[isNarrow ? 'narrow' : 'wide'], ...contents.sizes };
  const bottom = area.y + area.height;
  const captionRows = size.captionRows ?? (contents.captions === 'sums' ? 2 : Number(Boolean(contents.captions)));
  // Sums already take two rows, so their formula shares the bracket's if it fits.
  const hasKeyRow = hasPriorities && !(captionRows > 1 && area.width >= 660);
  const floor = bottom - (1 + Number(hasKeyRow)) * size.row - captionRows * CAPTION_ROW - 10;
  const brackets = floor + 6 + captionRows * CAPTION_ROW;

  const edge = edgeMargin(area.width);
  const workerWidth = isNarrow ? Math.max(46 + 2 * edge, 56) : Math.min(area.width * 0.19, 128);
  const workerScale = Math.min((workerWidth - edge - 1) / WORKER_SIZE.width, 1.2);
  const gateWidth = contents.list ? size.gate : 0;
  const room = area.width - workerWidth - size.margin - gateWidth;
  const capacity = Math.min(contents.capacity, Math.floor(room / size.minSlot));
  const slot = Math.min(room / capacity, size.maxSlot);
  const setX = area.x + workerWidth + gateWidth;

  // A wait list or a fourth level needs some of the height, and the blocks have less to spare than the jobs.
  const isTall = hasPriorities && (contents.list !== undefined || contents.levels > 3);
  const jobScale = Math.min(isTall ? size.smallJob : size.job, Math.round((100 * slot) / (isNarrow ? 58 : 74)) / 100);
  const lineHeight = labelSize(isNarrow) + 2;
  const jobHeight = JOB_SIZE.height * jobScale + lineHeight + 2;
  // The small addition keeps a rounding error from costing a slot.
  const set = { x: setX, slots: room / slot + 0.001 };
  const platform = area.y + jobHeight + lineHeight + 16;
  const list = contents.list && { floor: platform, bottom: platform + size.row + 8 };
  // Under the verdict or the list is a lane in which one job can pass over the tallest.
  const tallest = size.tallest ?? floor - (list?.bottom ?? area.y + size.verdict) - 2 * jobHeight - BREAK;
  const unit = Math.floor(Math.min(tallest / (contents.levels + MAX_SLIVER), size.block));
  const levels = hasPriorities
    ? scaleLinear([0, 1], [floor, floor - unit])
    : scaleLinear([1, contents.levels], [floor - MIN_PLINTH, floor - tallest]);
  const shelf = SHELVES[isNarrow ? 'narrow' : 'wide'];
  const rows = size.shelfRows ?? shelf.rows;

  return {
    area,
    isNarrow,
    floor,
    rows: { scores: floor + 5, brackets, key: brackets + (hasKeyRow ? size.row : 0) },
    worker: {
      x: area.x + workerWidth / 2,
      y: floor,
      scale: workerScale,
      top: floor - WORKER_SIZE.height * workerScale,
    },
    shelf: {
      ...shelf,
      rows,
      x: area.x + shelf.x,
      top: area.y + shelf.top,
      bottom: area.y + shelf.top + rows * shelf.pitch,
    },
    slot,
    plinthWidth: Math.round(slot - (isNarrow ? 2 + slot / 30 : slot / 10)),
    list,
    set,
    gate: { x: setX - gateWidth / 2, height: unit + jobHeight + 26 },
    jobScale,
    jobHeight,
    lineHeight,
    levels,
    unit,
    arrivalsY: area.y + jobHeight + (isNarrow ? 10 : 22),
  };
}

/** Extends the shelf of an empty line down to the worker. Until the last job has landed, it only gains that job's row. */
export function growShelf(measures: Measures, hasLanded: boolean): Measures {
  const { area, shelf, worker, isNarrow } = measures;
  if (!hasLanded) return { ...measures, shelf: { ...shelf, rows: shelf.rows + 1 } };
  // The rows start below the verdict unless they fit beside it. On a phone, so does their heading.
  const top = shelf.top + (isNarrow ? SIZES.narrow.verdict : area.width < 660 ? shelf.pitch : 0);
  const rows = Math.floor((worker.top - top) / shelf.pitch);
  return { ...measures, shelf: { ...shelf, top, rows, isGrown: true } };
}

/** The plinth for a job's score. However many jobs arrive, each sliver is thicker than the last but much thinner than a block. */
export function shapePlinth(
  { score, priority, arrival = 0, plinth }: ScoredJob,
  { levels, arrivals }: LineContents,
  measures: Measures,
): PlinthShape {
  const level = plinth?.level ?? priority ?? score;
  const isBroken = levels > 1 && level > levels;
  const share = arrivals ? SLIVER_STEP * arrival : MAX_SLIVER * (1 - 0.8 ** arrival);
  const sliver = plinth ? 0 : arrival && measures.unit * share + 0.5;
  return {
    top: measures.levels(Math.max(Math.min(level, levels), 1)) - sliver - (isBroken ? BREAK : 0),
    sliver,
    isBroken,
  };
}

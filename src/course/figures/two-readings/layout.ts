import { drop, hop, JOB_SIZE, labelSize, over, WORKER_SIZE, type JobLook, type Route } from '#ui/drawing/cast/index.ts';
import type { Point, StageSize } from '#ui/drawing/index.ts';
import { measureLine, type Measures as LineMeasures, type Spot } from '#ui/drawing/scenes/line/parts.ts';
import { measureTimeline, type Measures as TimeMeasures } from '#ui/drawing/scenes/timeline/parts.ts';
import { CLOSES, OPENS, type Job } from '../shared/data/jobs.ts';
import { JOBS_OF, type Reading, type Size } from './scenario.ts';

const SIZES = {
  wide: { header: 54, axis: 190, ruler: 24, floor: 28, worker: 100, left: 52, right: 58, scale: 0.72, head: 1 },
  narrow: { header: 48, axis: 168, ruler: 21, floor: 54, worker: 54, left: 40, right: 32, scale: 0.58, head: 0.82 },
  tight: { header: 48, axis: 178, ruler: 21, floor: 54, worker: 54, left: 36, right: 34, scale: 0.54, head: 0.54 },
};
/** The ends of the time axis, in Unix ms. */
const SPANS = { few: [OPENS + 60_000, OPENS + 480_000], crowd: [OPENS, CLOSES] } as const;
const LEVELS = 4;
/** Below this width, neighbours' names need rows of their own. */
const TIGHT = 360;

/** The six jobs in each order. A job that is taken leaves its position empty, so that both orders stay whole. */
export const ORDERS: Readonly<Record<Reading, readonly Job[]>> = {
  delayed: JOBS_OF.few,
  prioritized: JOBS_OF.few.toSorted((a, b) => a.tier - b.tier),
};

/** Where a job stands. */
export interface Place extends Point {
  readonly scale: number;
  /** Moves its labels sideways. */
  readonly nudge: number;
  /** Whether its name is one row higher than its neighbours'. */
  readonly isRaised?: boolean;
  /** Whether it stands over a job with the same due time. */
  readonly isStacked?: boolean;
}

export interface Layout {
  readonly time: TimeMeasures;
  readonly line: LineMeasures;
  /** How the head looks. It is larger and has a note, where there is room. */
  readonly headLook: (job: Job, reading: Reading) => Pick<JobLook, 'scale' | 'note'>;
  readonly placeOf: (job: Job, reading: Reading) => Place;
  /** The height at which arrows, and the feet of travelling jobs, pass over the line. */
  readonly lanes: Readonly<Record<'arrows' | 'jobs', number>>;
}

/** The timeline above the line, with one worker for both. Everything is in px. */
export function layOut({ width, height, isNarrow }: StageSize, size: Size): Layout {
  const isTight = width < TIGHT;
  const { header, axis, ruler, left, right, scale, ...sizes } = SIZES[isTight ? 'tight' : isNarrow ? 'narrow' : 'wide'];
  const lineHeight = labelSize(isNarrow) + 2;
  const jobHeight = JOB_SIZE.height * scale + lineHeight + 2;

  const timeline = measureTimeline(width, height, isNarrow, [SPANS[size][0] / 1000, SPANS[size][1] / 1000]);
  const x = size === 'few' ? timeline.x.range([left, width - right]) : timeline.x;
  const time = { ...timeline, x, header, axis, ground: axis - 8, underside: axis + ruler };

  const floor = height - sizes.floor;
  const arrows = time.underside + 12;
  const unit = size === 'few' ? Math.floor((floor - arrows - 6 - jobHeight) / LEVELS) : 24;
  const slot = (width - sizes.worker - (isNarrow ? 4 : 14)) / (size === 'few' ? JOBS_OF.few.length : LEVELS);
  const workerScale = isNarrow ? 0.62 : 0.9;
  const line = {
    ...measureLine({ x: 0, y: 0, width, height }, isNarrow, { set: [], capacity: 1, levels: LEVELS }, true),
    worker: { x: sizes.worker / 2 + 2, y: floor, scale: workerScale, top: floor - WORKER_SIZE.height * workerScale },
    set: { x: sizes.worker, slots: JOBS_OF.few.length },
    plinthWidth: Math.round(slot * 0.92),
    floor,
    unit,
    slot,
    jobHeight,
  };

  function placeOf(job: Job, reading: Reading): Place {
    const rank = ORDERS[reading].indexOf(job);
    if (reading === 'prioritized') {
      // Three names share one height, and the last is beside the edge of the stage.
      const squeeze = Math.min(slot - 60, 0) / 2;
      const nudges = isTight ? [0, 0, 0, -6, -4] : [0, 3 * squeeze, squeeze, -squeeze, 0];
      const nudge = nudges[rank] ?? Math.min(slot / 2 - 37, 0);
      const isRaised = isTight && rank === 2;
      return { x: line.set.x + (rank + 0.5) * slot, y: floor - job.tier * unit, scale, nudge, isRaised };
    }
    const isStacked = job.due === ORDERS.delayed[rank - 1]?.due;
    const lift = isStacked || (isTight && rank % 3 === 1) ? jobHeight + lineHeight + 2 : 0;
    const nudge = isTight ? [0, -9, 9, 9, 0, 0][rank]! : 0;
    return { x: x(job.due / 1000), y: time.ground - lift, scale, nudge, isStacked };
  }

  function headLook({ tier, due }: Job, reading: Reading): Pick<JobLook, 'scale' | 'note'> {
    const hasRoom = reading === 'delayed' ? due < ORDERS.delayed[2]!.due : tier < 3;
    return hasRoom ? { scale: sizes.head, note: isNarrow ? undefined : 'head' } : { scale };
  }
  return { time, line, placeOf, headLook, lanes: { arrows, jobs: floor - LEVELS * unit - 2 } };
}

/** What the line's parts need in order to draw a plinth with its top at a point. */
export const spotAt = ({ x, y }: Point, member: string, priority: number): Spot => ({
  member,
  zone: 'set',
  x,
  y,
  look: { state: 'waiting', scale: 1 },
  plinth: { top: y, sliver: 0, isBroken: false, job: { member, score: priority, priority } },
});

const flip = ({ x, y }: Point): Point => ({ x, y: -y });

/** Down from the timeline to the height `lane`, along it, and down again to the line or the worker. */
export const descend =
  (lane: number): Route =>
  (from, to) => {
    if (Math.abs(from.x - to.x) < 24) return drop(from, to);
    const middle = { x: (from.x + to.x) / 2, y: Math.min(Math.max(lane, from.y), to.y) };
    return [...over(-middle.y)(flip(from), flip(middle)).map(flip), ...hop(0)(middle, to)];
  };

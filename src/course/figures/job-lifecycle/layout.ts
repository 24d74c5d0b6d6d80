import { WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { anchor, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { JobState } from './job-states.ts';

export const HEIGHT = { wide: 424, narrow: 424 };

/** The characters' scales, and the top of each row of trays in px. */
const WIDE = { margin: 20, job: 0.86, machine: 0.66, upper: 104, upperHeight: 129, active: 273, ends: 314, floor: 384 };
const NARROW = { margin: 6, job: 0.8, machine: 0.6, upper: 108, upperHeight: 122, active: 280, ends: 318, floor: 384 };
/** The space between an arrow and a tray, in px. */
const GAP = 3;
const ADD_ARROW = 22;
/** An arrow this far above a tray's bottom has its label under the job's path. */
const FEET = 10;

export type Stop = JobState | 'producer';

interface Route {
  readonly source: Stop;
  readonly target: JobState;
  readonly from: Point;
  readonly to: Point;
  readonly label: string;
  /** The top centre of the label, and the width at which it wraps. */
  readonly labelAt: Point & { readonly width?: number };
}

export interface Layout {
  readonly measures: typeof WIDE;
  readonly trays: Readonly<Record<JobState, Rect>>;
  readonly routes: readonly Route[];
  /** Where the job stands in a state. */
  readonly spot: (state: JobState) => Point;
}

const top = (box: Rect): Point => anchor(box, 'top', GAP);
const bottom = (box: Rect): Point => anchor(box, 'bottom', GAP);
const left = (box: Rect, rise = 26): Point => ({ x: box.x - GAP, y: box.y + box.height - rise });
const right = (box: Rect, rise?: number): Point => ({ ...left(box, rise), x: box.x + box.width + GAP });

/** Labels an arrow at its midpoint, or under it if it is level. */
function route(source: Stop, target: JobState, label: string, from: Point, to: Point): Route {
  const y = from.y === to.y ? to.y + 6 : (from.y + to.y) / 2 - 6;
  return { source, target, label, from, to, labelAt: { x: (from.x + to.x) / 2, y } };
}

/** Positions the six keys and the arrows between them, so that no two arrows cross. */
export function layOut({ width: stageWidth, isNarrow }: StageSize): Layout {
  const measures = isNarrow ? NARROW : WIDE;
  const { margin, floor } = measures;
  const span = stageWidth - 2 * margin;
  const width = Math.max(span * 0.25, 74);
  const tray = (column: number, y: number, height = floor - y): Rect => ({
    x: margin + (column * (span - width)) / 2,
    y,
    width,
    height,
  });
  const upper = (column: number): Rect => tray(column, measures.upper, measures.upperHeight);
  const [wait, delayed, prioritized] = [upper(0), upper(1), upper(2)];
  const [completed, active, failed] = [tray(0, measures.ends), tray(1, measures.active), tray(2, measures.ends)];
  const trays = { delayed, wait, prioritized, active, completed, failed };

  const add = (target: JobState, to: Point): Route =>
    route('producer', target, '', { x: to.x, y: to.y - ADD_ARROW }, to);
  const take = (source: JobState, side: typeof left): Route => ({
    ...route(source, 'active', 'a worker takes it', bottom(trays[source]), side(active, active.height * 0.8)),
    labelAt: { x: bottom(trays[source]).x, y: active.y - 12, width: 70 },
  });
  const routes = [
    add('wait', top(wait)),
    add('delayed', top(delayed)),
    add('prioritized', top(prioritized)),
    route('delayed', 'wait', 'due', left(delayed, FEET), right(wait, FEET)),
    route('delayed', 'prioritized', 'due', right(delayed, FEET), left(prioritized, FEET)),
    take('wait', left),
    take('prioritized', right),
    route('active', 'delayed', 'throw, then retry', top(active), bottom(delayed)),
    route('active', 'completed', 'return', left(active), right(completed)),
    route('active', 'failed', 'throw', right(active), left(failed)),
  ];
  const spot = (state: JobState): Point =>
    anchor(trays[state], 'bottom', state === 'active' ? -WORKER_SIZE.height * measures.machine : -GAP);
  return { measures, trays, routes, spot };
}

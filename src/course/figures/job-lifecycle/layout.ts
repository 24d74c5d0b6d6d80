import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import type { JobState } from './job-states.ts';

export const HEIGHT = 420;

/** The width that the producer needs to show its call on one line, in px. */
export const ONE_LINE_CALL = 610;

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

interface Layout {
  readonly boxes: Readonly<Record<Stop, Rect>>;
  readonly routes: readonly Route[];
}

/** The space between an arrow and a box, in px. */
const GAP = 3;

const top = (box: Rect, along = 0.5): Point => ({ x: box.x + box.width * along, y: box.y - GAP });
const bottom = (box: Rect, along = 0.5): Point => ({ x: box.x + box.width * along, y: box.y + box.height + GAP });
const left = (box: Rect): Point => ({ x: box.x - GAP, y: box.y + box.height / 2 });
const right = (box: Rect): Point => ({ x: box.x + box.width + GAP, y: box.y + box.height / 2 });

/** Labels an arrow at its midpoint, moved down by `dy`. */
function route(source: Stop, target: JobState, label: string, from: Point, to: Point, dy = 0): Route {
  return { source, target, label, from, to, labelAt: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - 9 + dy } };
}

/** Positions the producer, the six keys and the arrows between them, so that no two arrows cross. */
export function layOut({ width }: StageSize): Layout {
  const size = { width: Math.max((width - 150) / 3, width * 0.24, 76), height: 104 };
  const box = (column: number, y: number): Rect => ({ x: (column * (width - size.width)) / 2, y, ...size });
  const producer = { x: 0, y: 0, width, height: width < ONE_LINE_CALL ? 112 : 92 };
  const [upper, lower] = [136, HEIGHT - size.height];
  const [wait, delayed, prioritized] = [box(0, upper), box(1, upper), box(2, upper)];
  const [completed, active, failed] = [box(0, lower), box(1, lower), box(2, lower)];

  const add = (target: JobState, to: Point): Route =>
    route('producer', target, '', { x: to.x, y: bottom(producer).y }, to);
  const take = (source: JobState, from: Point, to: Point): Route => ({
    ...route(source, 'active', 'a worker takes it', from, to),
    labelAt: { x: from.x, y: lower - 44, width: size.width },
  });
  const routes = [
    add('wait', top(wait)),
    add('delayed', top(delayed)),
    add('prioritized', top(prioritized)),
    route('delayed', 'wait', 'due', left(delayed), right(wait), -15),
    route('delayed', 'prioritized', 'due', right(delayed), left(prioritized), -15),
    take('wait', bottom(wait), top(active, 0.1)),
    take('prioritized', bottom(prioritized), top(active, 0.9)),
    route('active', 'delayed', 'throw, then retry', top(active), bottom(delayed), -4),
    route('active', 'completed', 'return', left(active), right(completed), -15),
    route('active', 'failed', 'throw', right(active), left(failed), -15),
  ];
  return { boxes: { producer, delayed, wait, prioritized, active, completed, failed }, routes };
}

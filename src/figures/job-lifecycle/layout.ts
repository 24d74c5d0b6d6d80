import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import type { JobState } from './job-states.ts';

export const HEIGHT = { wide: 372, narrow: 524 };

export type Stop = JobState | 'producer';

interface Route {
  readonly source: Stop;
  readonly target: JobState;
  readonly from: Point;
  readonly to: Point;
  readonly label: string;
  /** The top centre of the label. */
  readonly labelAt: Point;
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

/** Labels an arrow at its midpoint, shifted by `dx` and `dy`. */
function route(source: Stop, target: JobState, label: string, from: Point, to: Point, dx = 0, dy = -2): Route {
  return { source, target, label, from, to, labelAt: { x: (from.x + to.x) / 2 + dx, y: (from.y + to.y) / 2 - 9 + dy } };
}

/** Positions the producer, the six keys and the arrows between them, so that no two arrows cross. */
export function layOut({ width, isNarrow }: StageSize): Layout {
  const size = isNarrow ? { width: 124, height: 62 } : { width: (width - 140) / 3, height: 84 };
  const box = (column: number, wideY: number, narrowY: number): Rect => ({
    x: (column * (width - size.width)) / 2,
    y: isNarrow ? narrowY : wideY,
    ...size,
  });
  const producer = { x: 0, y: 0, width, height: isNarrow ? 84 : 60 };
  const delayed = box(1, 122, 136);
  const wait = box(0, 122, 236);
  const prioritized = box(2, 122, 236);
  const active = box(1, 286, 360);
  const completed = box(0, 286, 460);
  const failed = box(2, 286, 460);

  const add = (target: JobState, label: string, to: Point): Route =>
    route('producer', target, label, { x: to.x, y: bottom(producer).y }, to);
  const inset = isNarrow ? 0.3 : 0.5;
  const shift = isNarrow ? 54 : 72;
  const routes = [
    add('wait', 'default', top(wait, inset)),
    add('delayed', '{ delay }', top(delayed)),
    add('prioritized', '{ priority }', top(prioritized, 1 - inset)),
    route('wait', 'active', 'new Worker()', bottom(wait, 0.75), top(active, 0.2), -shift, 6),
    route('prioritized', 'active', 'new Worker()', bottom(prioritized, 0.25), top(active, 0.8), shift, 6),
    ...(isNarrow
      ? [
          route('delayed', 'wait', 'due', bottom(delayed, 0.2), top(wait, 0.75), -28, -4),
          route('delayed', 'prioritized', 'due', bottom(delayed, 0.8), top(prioritized, 0.25), 28, -4),
          route('active', 'delayed', 'retry', top(active), bottom(delayed), 0, 44),
          route('active', 'completed', 'return', bottom(active, 0.2), top(completed, 0.75), -36, -4),
          route('active', 'failed', 'throw', bottom(active, 0.8), top(failed, 0.25), 36, -4),
        ]
      : [
          route('delayed', 'wait', 'due', left(delayed), right(wait), 0, -15),
          route('delayed', 'prioritized', 'due', right(delayed), left(prioritized), 0, -15),
          route('active', 'delayed', 'throw, then retry', top(active), bottom(delayed)),
          route('active', 'completed', 'return', left(active), right(completed), 0, -15),
          route('active', 'failed', 'throw', right(active), left(failed), 0, -15),
        ]),
  ];
  return { boxes: { producer, delayed, wait, prioritized, active, completed, failed }, routes };
}

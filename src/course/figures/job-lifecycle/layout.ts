import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import type { JobState } from './job-states.ts';

export const HEIGHT = { wide: 400, narrow: 424 };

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
  const size = isNarrow
    ? { width: Math.min((width - 40) / 3, 92), height: 64 }
    : { width: (width - 140) / 3, height: 92 };
  const box = (column: number, wideY: number, narrowY: number): Rect => ({
    x: (column * (width - size.width)) / 2,
    y: isNarrow ? narrowY : wideY,
    ...size,
  });
  const producer = { x: 0, y: 0, width, height: isNarrow ? 108 : 88 };
  const wait = box(0, 134, 138);
  const delayed = box(1, 134, 138);
  const prioritized = box(2, 134, 138);
  const active = box(1, 308, 268);
  const completed = box(0, 308, 360);
  const failed = box(2, 308, 360);

  const add = (target: JobState, to: Point): Route =>
    route('producer', target, '', { x: to.x, y: bottom(producer).y }, to);
  const [take, shift] = isNarrow ? ['taken', 36] : ['a worker takes it', 92];
  const routes = [
    add('wait', top(wait)),
    add('delayed', top(delayed)),
    add('prioritized', top(prioritized)),
    route('delayed', 'wait', 'due', left(delayed), right(wait), 0, -15),
    route('delayed', 'prioritized', 'due', right(delayed), left(prioritized), 0, -15),
    route('wait', 'active', take, bottom(wait), top(active, 0.15), -shift, 8),
    route('prioritized', 'active', take, bottom(prioritized), top(active, 0.85), shift, 8),
    route('active', 'delayed', isNarrow ? 'retry' : 'throw, then retry', top(active), bottom(delayed), 0, 0),
    ...(isNarrow
      ? [
          route('active', 'completed', 'return', left(active), top(completed), -26, -10),
          route('active', 'failed', 'throw', right(active), top(failed), 26, -10),
        ]
      : [
          route('active', 'completed', 'return', left(active), right(completed), 0, -15),
          route('active', 'failed', 'throw', right(active), left(failed), 0, -15),
        ]),
  ];
  return { boxes: { producer, delayed, wait, prioritized, active, completed, failed }, routes };
}

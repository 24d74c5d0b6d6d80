import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import { measureTimeline, spread, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import { scaleLinear } from 'd3-scale';
import type { Story } from './story.ts';
import { traitsOf } from './traits.ts';

export const HEIGHT = { wide: 384, narrow: 344 };

/** In px. */
const SIZES = {
  wide: { axis: 144, ruler: 25, tray: 92, worker: 58, margin: 10, edge: 44, seat: 76, scale: 0.9 },
  narrow: { axis: 124, ruler: 21, tray: 78, worker: 52, margin: 4, edge: 26, seat: 64, scale: 0.7 },
};

export interface Desk {
  readonly tray: Rect;
  /** How many jobs it shows, and where each stands. */
  readonly capacity: number;
  readonly seat: (index: number) => Point;
}

export interface Layout {
  readonly measures: Measures;
  /** Where a job waits. */
  readonly home: (id: string) => Point;
  /** One for each worker. */
  readonly desks: readonly Desk[];
  /** Whether the axis has been stretched in places to keep jobs apart. */
  readonly isStretched: boolean;
}

/** Chooses a line without a clock if the run is about order alone, and otherwise a timeline. */
export const sceneryOf = (story: Story): 'line' | 'timeline' =>
  traitsOf(story).isAboutArrival && story.jobs.every(({ delay }) => delay === 0) ? 'line' : 'timeline';

/** Puts each job above its due time, and a tray for each worker below. */
export function layOut(story: Story, { width, height, isNarrow }: StageSize): Layout {
  const size = SIZES[isNarrow ? 'narrow' : 'wide'];
  const jobs = story.jobs.toSorted((a, b) => a.due - b.due);
  const end = Math.max(story.end, (jobs.at(-1)?.due ?? 0) * 1.15, 1);
  const linear = scaleLinear([0, end], [size.edge, width - size.edge]);
  const room = Math.min(size.seat - 4, (width - 2 * size.edge) / jobs.length - 1);
  const spans = jobs.map(({ due }) => ({ x: linear(due), width: room }));
  const shifts = spread(spans, size.edge, width - size.edge / 2, Infinity) ?? [];
  const xs = spans.map(({ x }, index) =>
    sceneryOf(story) === 'line' ? ((index + 0.5) * width) / jobs.length : x + (shifts[index] ?? 0),
  );
  // The clock reaches each job exactly when it is due, even one that was moved aside.
  const knots = new Map([
    [0, size.edge],
    ...jobs.map(({ due }, index) => [due, xs[index]!] as const),
    [end, width - size.edge],
  ]);
  const axis = scaleLinear(knots.keys(), knots.values());

  const trayWidth = (width - size.margin) / story.workers.length - size.margin;
  const y = height - size.worker - size.tray;
  const desks = story.workers.map((worker, side): Desk => {
    const tray = { x: size.margin + side * (trayWidth + size.margin), y, width: trayWidth, height: size.tray };
    const taken = story.deliveries.filter(({ take }) => take.actor === worker);
    const capacity = Math.min(Math.max(taken.length, 1), Math.floor(trayWidth / size.seat));
    // A lone worker's jobs land under the time when they were taken, so a punctual one drops straight down.
    const isTimed = story.workers.length === 1 && sceneryOf(story) === 'timeline' && taken.length === capacity;
    const seats = taken.slice(0, capacity).map(({ take }, index) => ({
      x: isTimed ? axis(take.at) : tray.x + ((index + 0.5) * trayWidth) / capacity,
      width: size.seat,
    }));
    const nudges = spread(seats, tray.x, tray.x + trayWidth, Infinity);
    return {
      tray,
      capacity,
      seat: (index) => ({ x: seats[index]!.x + (nudges?.[index] ?? 0), y: y + size.tray - 5 }),
    };
  });
  return {
    measures: {
      ...measureTimeline(width, height, isNarrow, [0, end]),
      x: axis,
      axis: size.axis,
      underside: size.axis + size.ruler,
      jobScale: size.scale,
    },
    home: (id) => ({ x: xs[jobs.findIndex((job) => job.id === id)] ?? width / 2, y: size.axis }),
    desks,
    isStretched: shifts.some((shift) => Math.abs(shift) > 8),
  };
}

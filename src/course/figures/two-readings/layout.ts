import { JOB_SIZE, over, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import { JOBS_OF, type Reading } from './scenario.ts';

const SIZES = {
  wide: { margin: 22, top: 84, floor: 48, heading: 30, padding: 14, scale: 0.78, worker: 0.94 },
  narrow: { margin: 5, top: 76, floor: 40, heading: 26, padding: 6, scale: 0.62, worker: 0.78 },
};

export interface Layout {
  readonly floor: number;
  readonly worker: Point & { readonly scale: number };
  readonly jobScale: number;
  readonly column: (side: Reading) => Rect;
  /** The part of a column under its heading. */
  readonly rows: (side: Reading) => Rect;
  /** Where the job at a rank stands, and the point beside it on the column's inner edge. */
  readonly feet: (side: Reading, rank: number) => Point;
  readonly door: (side: Reading, rank: number) => Point;
  /** The arrow from a column to the worker, and where the running job stands on it. */
  readonly exit: (side: Reading) => readonly Point[];
  readonly desk: (side: Reading) => Point;
}

/** A column for each order, under one worker. Everything is in px. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const { margin, top, heading, padding, scale, ...size } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const floor = height - size.floor;
  const across = Math.max(width * 0.27, isNarrow ? 121 : 160);
  const column = (side: Reading): Rect => ({
    x: side === 'delayed' ? margin : width - margin - across,
    y: top,
    width: across,
    height: floor - top - 6,
  });
  const rows = (side: Reading): Rect => ({ ...column(side), y: top + heading, height: floor - top - heading - 10 });
  const middle = (rank: number): number => top + heading + ((rank + 0.5) * rows('delayed').height) / JOBS_OF.few.length;
  const worker = { x: width / 2, y: top - 12, scale: size.worker };
  const waist = worker.y - (WORKER_SIZE.height * worker.scale) / 2;
  const besideWorker = (side: Reading, gap: number): number =>
    worker.x + (side === 'delayed' ? -1 : 1) * ((WORKER_SIZE.width * worker.scale) / 2 + gap);
  return {
    floor,
    worker,
    exit: (side) => over(waist)({ x: column(side).x + across / 2, y: top - 3 }, { x: besideWorker(side, 8), y: waist }),
    desk: (side) => ({ x: besideWorker(side, 24 + (JOB_SIZE.width * scale) / 2), y: worker.y - 8 }),
    jobScale: scale,
    column,
    rows,
    feet: (side, rank) => ({
      x: column(side).x + padding + (JOB_SIZE.width * scale) / 2,
      y: middle(rank) + (JOB_SIZE.height * scale) / 2,
    }),
    door: (side, rank) => ({ x: column(side).x + (side === 'delayed' ? across : 0), y: middle(rank) }),
  };
}

/** Where the keys, the characters and the arrows go. Everything is in px. */
import { grid, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

/** On a phone, the task, the drawing and the tools fit on one screen. */
export const HEIGHT = { wide: 404, narrow: 366 };

/** What needs room. `wait` and `prioritized` share a row by their number of jobs. */
export interface Needs
  extends Readonly<Record<'repeat' | 'board' | 'failed', boolean>>, Readonly<Record<'wait' | 'prioritized', number>> {}

export type Way = 'upsert' | 'schedule' | 'delay' | 'add' | 'promote' | 'take' | 'complete' | 'retry' | 'fail';

export interface Layout {
  readonly boxes: Readonly<Record<Exclude<Part, 'active'> | 'repeat' | 'board', Rect>>;
  /** The corners of each arrow, which jobs also follow. */
  readonly ways: Readonly<Record<Way, readonly Point[]>>;
  readonly floor: number;
  readonly app: Point;
  readonly worker: Point;
  /** A tray around the worker and its job, where they stand side by side. */
  readonly desk?: Rect;
  /** Where the worker's job stands. */
  readonly active: Point;
  /** The clock is aligned to the right of this. */
  readonly clock: Point & { readonly width: number };
  /** The worker's three buttons. */
  readonly buttons: readonly Rect[];
}

const at = (x: number, y: number): Point => ({ x, y });
const span = (x: number, end: number, y: number, height: number): Rect => ({ x, y, width: end - x, height });

/** Splits a row between the ready keys. `wait` is nearer the worker, which serves it first. */
function share(row: Rect, { wait, prioritized }: Needs, least: number): Record<'wait' | 'prioritized', Rect> {
  if (wait === 0 || prioritized === 0) return { wait: row, prioritized: row };
  const width = Math.min(Math.max((row.width * wait) / (wait + prioritized), least), row.width - least - 6);
  return {
    wait: { ...row, width },
    prioritized: { ...row, x: row.x + width + 6, width: row.width - width - 6 },
  };
}

/** Jobs travel towards the worker on the left, as in the line scene, and `delayed` is a detour above. */
function layOutWide(width: number, needs: Needs): Layout {
  const side = Math.max(width * 0.12, 100);
  const gap = Math.max(width * 0.14 - 52, 22);
  const [start, end, floor] = [side + gap, width - side - gap, 270];
  const [worker, app] = [at(side / 2 + 4, floor), at(width - side / 2 - 4, floor)];
  const panel = Math.max(worker.x - 68, 8);
  const board = span(Math.min(end + 12, width - 178), width - 10, 314, 80);
  const completed = span(Math.max(start, panel + 146), needs.board ? board.x - 12 : end, 314, 80);
  return {
    boxes: {
      repeat: span(app.x - 46, app.x + 46, 82, 32),
      delayed: span(start, end, 10, 114),
      ...share(span(start, end, 160, 114), needs, 124),
      failed: span(8, side, 34, 80),
      completed,
      board,
    },
    ways: {
      upsert: [at(app.x, 198), at(app.x, 119)],
      schedule: [at(app.x - 50, 97), at(end + 4, 97)],
      delay: [at(app.x - 38, 204), at(end + 3, 122)],
      add: [at(app.x - 42, 242), at(end + 4, 242)],
      promote: [at(start + 56, 127), at(start + 56, 156)],
      take: [at(start - 4, 242), at(worker.x + 40, 242)],
      complete: [at(worker.x + 38, 272), at(completed.x + 4, 311)],
      retry: [at(worker.x + 36, 180), at(start - 4, 110)],
      fail: [at(worker.x, 138), at(worker.x, 117)],
    },
    floor,
    app,
    worker,
    active: at(worker.x, floor - 70),
    clock: { ...at(end, 14), width: width - end - 10 },
    buttons: [
      span(panel, panel + 136, 314, 38),
      span(panel, panel + 85, 356, 38),
      span(panel + 90, panel + 136, 356, 38),
    ],
  };
}

/** Jobs travel from top to bottom. The arrow past `delayed` takes the right margin, and a retry takes the left. */
function layOutNarrow(width: number, needs: Needs): Layout {
  const [start, end] = [22, width - (needs.repeat ? 84 : 22)];
  const [desk, shelf] = [span(17, 146, 249, 68), 162];
  const board = span(4, Math.max(width * 0.4, 132) + 4, 3, 62);
  const cell = grid(span(4, width - 4, 320, 44), { columns: 3, gap: 4 });
  const [outlet, exit] = [width - 44, needs.failed ? 265 : 285];
  return {
    boxes: {
      repeat: span(width - 68, width - 21, 77, 46),
      delayed: span(start, end, 69, 78),
      ...share(span(start, width - 4, 159, 78), needs, 108),
      completed: span(shelf, width - 4, 249, needs.failed ? 32 : 68),
      failed: span(shelf, width - 4, 285, 32),
      board,
    },
    ways: {
      upsert: [at(outlet, 60), at(outlet, 74)],
      schedule: [at(width - 70, 111), at(end + 2, 111)],
      delay: needs.repeat ? [at(width - 62, 52), at(end - 1, 67)] : [at(outlet, 58), at(outlet, 67)],
      add: [at(width - 11, 60), at(width - 11, 156)],
      promote: [at(start + 44, 148), at(start + 44, 158)],
      take: [at(start + 66, 238), at(start + 66, 248)],
      complete: [at(shelf - 15, exit), at(shelf - 2, exit)],
      retry: [at(16, 269), at(6, 269), at(6, 123), at(start - 2, 123)],
      fail: [at(shelf - 15, 301), at(shelf - 2, 301)],
    },
    floor: 286,
    desk,
    app: at(width - 32, 41),
    worker: at(46, 286),
    active: at(107, 309),
    clock: { ...at(board.x + board.width, 7), width: width - board.width - 72 },
    buttons: [0, 1, 2].map((index) => cell(index)),
  };
}

export const layOut = ({ width, isNarrow }: StageSize, needs: Needs): Layout =>
  (isNarrow ? layOutNarrow : layOutWide)(width, needs);

/** The job's scale, the room that it needs with its labels, and the room under it. */
const SLOTS = {
  wide: { waiting: { scale: 0.92, pitch: 102, padding: 8 }, finished: { scale: 0.66, pitch: 92, padding: 4 } },
  narrow: { waiting: { scale: 0.54, pitch: 78, padding: 2 }, finished: { scale: 0.54, pitch: 72, padding: 3 } },
};
/** A box lower than this has its jobs beside its title, which takes this much of its width. */
const LOW = { height: 40, title: 90 };

export interface Slots {
  readonly capacity: number;
  readonly scale: number;
  readonly hasNames: boolean;
  readonly place: (rank: number) => Point;
}

/**
 * Lines up a key's jobs from left to right, in the order in which they will run or have finished.
 * Finished jobs drop their names if they need the room.
 */
export function measureSlots(box: Rect, count: number, isFinished: boolean, isNarrow: boolean): Slots {
  const { scale, padding, ...named } = SLOTS[isNarrow ? 'narrow' : 'wide'][isFinished ? 'finished' : 'waiting'];
  const isLow = box.height < LOW.height;
  const title = isLow ? LOW.title : 0;
  const room = box.width - 8 - title;
  const hasNames = !isFinished || (!isLow && count * named.pitch <= room);
  const pitch = hasNames ? named.pitch : 54 * scale;
  const capacity = Math.floor(room / pitch);
  const slotOf = (rank: number): number => (isFinished ? Math.min(count, capacity) - 1 - rank : rank);
  return {
    capacity,
    scale,
    hasNames,
    place: (rank) => at(box.x + title + 5 + (slotOf(rank) + 0.5) * pitch, box.y + box.height - padding),
  };
}

/** Where the keys, the characters and the arrows go. Everything is in px. */
import { grid, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

/** On a phone, the task, the drawing and the tools fit on one screen. */
export const HEIGHT = { wide: 404, narrow: 374 };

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
  readonly clock: Point;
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
    wait: { ...row, x: row.x + row.width - width, width },
    prioritized: { ...row, width: row.width - width - 6 },
  };
}

/** Jobs travel from left to right, and `delayed` is a detour above. */
function layOutWide(width: number, needs: Needs): Layout {
  const side = Math.max(width * 0.12, 100);
  const gap = Math.max(width * 0.1 - 40, 22);
  const [start, end, floor] = [side + gap, width - side - gap, 270];
  const [app, worker] = [at(side / 2 + 4, floor), at(width - side / 2 - 4, floor)];
  const panel = Math.min(worker.x - 68, width - 144);
  const board = span(10, Math.max(start - 12, 178), 314, 80);
  const completed = span(needs.board ? board.width + 22 : start, Math.min(end, panel - 10), 314, 80);
  return {
    boxes: {
      repeat: span(app.x - 46, app.x + 46, 82, 32),
      delayed: span(start, end, 10, 114),
      ...share(span(start, end, 160, 114), needs, 124),
      failed: span(width - side, width - 8, 34, 80),
      completed,
      board,
    },
    ways: {
      upsert: [at(app.x, 198), at(app.x, 119)],
      schedule: [at(app.x + 50, 97), at(start - 4, 97)],
      delay: [at(app.x + 38, 204), at(start - 3, 122)],
      add: [at(app.x + 42, 242), at(start - 4, 242)],
      promote: [at(end - 56, 127), at(end - 56, 156)],
      take: [at(end + 4, 242), at(worker.x - 40, 242)],
      complete: [at(worker.x - 38, 272), at(completed.x + completed.width - 4, 311)],
      retry: [at(worker.x - 36, 180), at(end + 4, 110)],
      fail: [at(worker.x, 138), at(worker.x, 117)],
    },
    floor,
    app,
    worker,
    active: at(worker.x, floor - 70),
    clock: at(10, 14),
    buttons: [
      span(panel, panel + 136, 314, 38),
      span(panel, panel + 85, 356, 38),
      span(panel + 90, panel + 136, 356, 38),
    ],
  };
}

/** Jobs travel from top to bottom. The arrow past `delayed` takes the left margin, and a retry takes the right. */
function layOutNarrow(width: number, needs: Needs): Layout {
  const [start, end] = [needs.repeat ? 84 : 22, width - 22];
  const [desk, shelf] = [span(width - 146, width - 17, 254, 68), width - 162];
  const cell = grid(span(4, width - 4, 326, 44), { columns: 3, gap: 4 });
  const exit = needs.failed ? 270 : 290;
  return {
    boxes: {
      repeat: span(21, 68, 78, 46),
      delayed: span(start, end, 70, 78),
      ...share(span(4, end, 162, 78), needs, 108),
      completed: span(4, shelf, 254, needs.failed ? 32 : 68),
      failed: span(4, shelf, 290, 32),
      board: span(width - Math.max(width * 0.4, 132) - 4, width - 4, 3, 62),
    },
    ways: {
      upsert: [at(44, 60), at(44, 75)],
      schedule: [at(70, 112), at(start - 2, 112)],
      delay: needs.repeat ? [at(62, 52), at(start + 1, 68)] : [at(44, 58), at(44, 68)],
      add: [at(11, 60), at(11, 159)],
      promote: [at(end - 44, 149), at(end - 44, 160)],
      take: [at(end - 66, 241), at(end - 66, 252)],
      complete: [at(desk.x - 1, exit), at(shelf + 2, exit)],
      retry: [at(width - 16, 274), at(width - 6, 274), at(width - 6, 124), at(end + 2, 124)],
      fail: [at(desk.x - 1, 306), at(shelf + 2, 306)],
    },
    floor: 291,
    desk,
    app: at(32, 41),
    worker: at(width - 46, 291),
    active: at(width - 107, 314),
    clock: at(68, 7),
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

/** Lines up a key's jobs from the right end of its box. Finished jobs drop their names if they need the room. */
export function measureSlots(box: Rect, count: number, isFinished: boolean, isNarrow: boolean): Slots {
  const { scale, padding, ...named } = SLOTS[isNarrow ? 'narrow' : 'wide'][isFinished ? 'finished' : 'waiting'];
  const isLow = box.height < LOW.height;
  const room = box.width - 8 - (isLow ? LOW.title : 0);
  const hasNames = !isFinished || (!isLow && count * named.pitch <= room);
  const pitch = hasNames ? named.pitch : 54 * scale;
  return {
    capacity: Math.floor(room / pitch),
    scale,
    hasNames,
    place: (rank) => at(box.x + box.width - 5 - (rank + 0.5) * pitch, box.y + box.height - padding),
  };
}

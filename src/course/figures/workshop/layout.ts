import { grid, inset, type Point, type Rect } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

/** The narrow drawing fits between the task and the tools, which stay in view on a phone. */
export const HEIGHT = { wide: 326, narrow: 392 };

/** The parts that stay hidden until they are needed. Their neighbours take up the space. */
export type Revealed = Readonly<Record<'repeat' | 'board' | 'failed', boolean>>;

interface Link {
  readonly from: Point;
  readonly to: Point;
}

export interface Layout {
  /** `ready` surrounds `wait` and `prioritized`, so that one arrow serves both. */
  readonly boxes: Readonly<Record<Part | 'app' | 'repeat' | 'ready' | 'board', Rect>>;
  readonly arrows: Readonly<Record<string, Link>>;
  /** The corners of the path from the worker back to `delayed`. */
  readonly retry: readonly [Point, Point, Point, Point];
  /** The heights of a card with and without a detail line, in px. */
  readonly cards: { readonly full: number; readonly compact: number };
  /** Where the worker's job and its three buttons go. */
  readonly activeSlot: Rect;
  readonly workerButton: (index: number) => Rect;
}

const left = (box: Rect, y = box.y + box.height / 2): Point => ({ x: box.x - 2, y });
const right = (box: Rect, y = box.y + box.height / 2): Point => ({ x: box.x + box.width + 1, y });
const top = (box: Rect, x = box.x + box.width / 2): Point => ({ x, y: box.y - 2 });
const bottom = (box: Rect, x = box.x + box.width / 2): Point => ({ x, y: box.y + box.height });

/** A straight arrow through the middle of the smaller box. */
function across(from: Rect, to: Rect): Link {
  const { y } = left(from.height < to.height ? from : to);
  return { from: right(from, y), to: left(to, y) };
}

function down(from: Rect, to: Rect, { x } = top(from.width < to.width ? from : to)): Link {
  return { from: bottom(from, x), to: top(to, x) };
}

/** Jobs travel from left to right. */
export function wideLayout(width: number, shown: Revealed): Layout {
  const gap = Math.round(width * 0.034);
  const side = Math.max(Math.round(width * 0.165), 108);
  const row = { y: 0, height: 74 };
  const route = { y: 98, height: 206 };

  const delayed = { x: 0, width: side, ...route };
  const completed = { ...delayed, x: width - side, ...(shown.failed && { height: 124 }) };
  const failed = { ...completed, y: route.y + 130, height: 76 };
  const workerWidth = Math.max(side, 126);
  const active = { x: completed.x - gap - workerWidth, width: workerWidth, ...route };
  const ready = { x: side + gap, width: active.x - side - 2 * gap, ...route };
  const key = grid({ ...inset(ready, 6), y: ready.y + 30, height: ready.height - 36 }, { rows: 2, gap: 6 });
  const repeat = { x: 0, width: side, ...row };
  const boardWidth = Math.max(Math.round(width * 0.3), 190);
  const board = { x: width - boardWidth, width: boardWidth, ...row };
  const appX = shown.repeat ? ready.x : 0;
  const app = { x: appX, width: (shown.board ? board.x - 8 : width) - appX, ...row };
  const y = HEIGHT.wide - 6;
  return {
    boxes: { app, repeat, delayed, ready, wait: key(0), prioritized: key(1), active, completed, failed, board },
    arrows: {
      ...(shown.repeat && { upsert: { from: left(app), to: right(repeat) }, schedule: down(repeat, delayed) }),
      delay: shown.repeat ? { from: bottom(app, app.x), to: right(delayed, delayed.y) } : down(app, delayed),
      add: down(app, ready, top(ready)),
      promote: across(delayed, ready),
      take: across(ready, active),
      complete: across(active, completed),
      ...(shown.failed && { fail: across(active, failed) }),
    },
    retry: [bottom(active), { ...bottom(active), y }, { ...bottom(delayed), y }, bottom(delayed)],
    cards: { full: 42, compact: 30 },
    activeSlot: { x: active.x + 8, y: active.y + 56, width: workerWidth - 16, height: 32 },
    workerButton: grid(
      { x: active.x + 8, y: active.y + 96, width: workerWidth - 16, height: 102 },
      { rows: 3, gap: 5 },
    ),
  };
}

/** Jobs travel from top to bottom. The arrow past `delayed` takes the left margin, and a retry takes the right. */
export function narrowLayout(width: number, shown: Revealed): Layout {
  const inner = width - 14;
  const app = { x: 0, y: 0, width: shown.board ? 126 : width, height: 56 };
  const board = { ...app, x: 132, width: width - 132 };
  const repeat = { x: 14, y: 70, width: 100, height: 68 };
  const delayedX = shown.repeat ? 128 : repeat.x;
  const delayed = { ...repeat, x: delayedX, width: inner - delayedX };
  const ready = { x: 0, y: 152, width: inner, height: 76 };
  const wait = { ...inset(ready, 4), width: 100 };
  const prioritized = { ...wait, x: 108, width: inner - 112 };
  const active = { x: 0, y: 242, width: inner, height: 80 };
  const failed = { x: inner - 104, y: 336, width: 104, height: 56 };
  const completed = { ...failed, x: 0, width: shown.failed ? failed.x - 6 : inner };
  const x = width - 1;
  return {
    boxes: { app, repeat, delayed, ready, wait, prioritized, active, completed, failed, board },
    arrows: {
      ...(shown.repeat && { upsert: down(app, repeat), schedule: across(repeat, delayed) }),
      delay:
        shown.repeat && shown.board ? { from: bottom(app, 120), to: top(delayed, delayed.x + 4) } : down(app, delayed),
      add: down(app, ready, top(ready, 6)),
      promote: down(delayed, ready),
      take: down(ready, active),
      complete: down(active, completed),
      ...(shown.failed && { fail: down(active, failed) }),
    },
    retry: [right(active), { ...right(active), x }, { ...right(delayed), x }, right(delayed)],
    cards: { full: 38, compact: 26 },
    activeSlot: { x: inner - 108, y: active.y + 4, width: 104, height: 26 },
    workerButton: grid({ x: 4, y: active.y + 33, width: inner - 8, height: 44 }, { columns: 3, gap: 4 }),
  };
}

const HEADER = 25;
const GAP = 5;

/** The card positions that fit under a box's heading, row by row. Sizes are in px. */
export function slotsIn(box: Rect, height: number, minWidth = 87): Rect[] {
  const columns = Math.max(Math.floor((box.width - GAP) / (minWidth + GAP)), 1);
  const rows = Math.floor((box.height - HEADER) / (height + GAP));
  const pitch = (box.width - GAP) / columns;
  return Array.from({ length: rows * columns }, (_, index) => ({
    x: box.x + GAP + (index % columns) * pitch,
    y: box.y + HEADER + Math.floor(index / columns) * (height + GAP),
    width: pitch - GAP,
    height,
  }));
}

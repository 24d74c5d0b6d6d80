import type { Point, Rect } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

export const HEIGHT = { wide: 284, narrow: 434 };

export interface Layout {
  readonly boxes: Readonly<Record<Part | 'repeat' | 'board', Rect>>;
  /** The producer. Phones have no room for it. */
  readonly app?: Rect;
  readonly arrows: Readonly<Record<string, { from: Point; to: Point }>>;
  /** The corners of the path from the worker back to `delayed`. */
  readonly retry: readonly [Point, Point, Point, Point];
}

/** Lane heights in px, for full and compact cards. */
const ROW = 78;
const COMPACT_ROW = 60;
/** The space between an arrow and its box. */
const CLEARANCE = 3;

const left = (box: Rect, y = box.y + box.height / 2): Point => ({ x: box.x - CLEARANCE, y });
const right = (box: Rect, y = box.y + box.height / 2): Point => ({ x: box.x + box.width + CLEARANCE, y });
const top = (box: Rect, x = box.x + box.width / 2): Point => ({ x, y: box.y - CLEARANCE });
const bottom = (box: Rect, x = box.x + box.width / 2): Point => ({ x, y: box.y + box.height + CLEARANCE });

/** A straight arrow through the middle of the smaller box. */
function across(from: Rect, to: Rect): { from: Point; to: Point } {
  const { y } = left(from.height < to.height ? from : to);
  return { from: right(from, y), to: left(to, y) };
}

function down(from: Rect, to: Rect): { from: Point; to: Point } {
  const { x } = top(from.width < to.width ? from : to);
  return { from: bottom(from, x), to: top(to, x) };
}

/** Jobs travel from left to right. */
export function wideLayout(width: number): Layout {
  const gap = Math.round(width * 0.042);
  const side = Math.max(Math.round(width * 0.2), 112);
  const workerWidth = Math.max(Math.round(width * 0.11), 100);
  const upper = { y: ROW + 22, height: ROW };
  const lower = { y: upper.y + ROW + 6, height: ROW };
  const both = { y: upper.y, height: 2 * ROW + 6 };
  const ready = { x: side + gap, width: width - 2 * side - workerWidth - 3 * gap };
  const finished = { x: width - side, width: side };

  const repeat = { x: 0, y: 0, width: side, height: ROW };
  const app = { ...ready, y: 0, height: ROW - 14 };
  const delayed = { x: 0, width: side, ...both };
  const wait = { ...ready, ...upper };
  const prioritized = { ...ready, ...lower };
  const active = { x: finished.x - gap - workerWidth, width: workerWidth, ...both };
  const completed = { ...finished, ...upper };
  const failed = { ...finished, ...lower };
  const board = { x: active.x, y: 0, width: width - active.x, height: app.height };
  const y = HEIGHT.wide - 4;
  return {
    boxes: { repeat, delayed, wait, prioritized, active, completed, failed, board },
    app,
    arrows: {
      upsert: { from: left(app), to: right(repeat, left(app).y) },
      schedule: down(repeat, delayed),
      addDelayed: { from: bottom(app, app.x), to: right(delayed, delayed.y) },
      add: down(app, wait),
      toWait: across(delayed, wait),
      toPrioritized: across(delayed, prioritized),
      fromWait: across(wait, active),
      fromPrioritized: across(prioritized, active),
      complete: across(active, completed),
      fail: across(active, failed),
    },
    retry: [bottom(active), { ...bottom(active), y }, { ...bottom(delayed), y }, bottom(delayed)],
  };
}

/** Jobs travel from top to bottom. */
export function narrowLayout(width: number): Layout {
  const inner = width - 16;
  const first = { x: 0, width: 96 };
  const repeat = { ...first, y: 22, height: ROW };
  const delayed = { ...repeat, x: 114, width: inner - 114 };
  const wait = { ...first, y: 124, height: ROW };
  const prioritized = { ...wait, x: 102, width: inner - 102 };
  const active = { x: 0, y: 222, width: inner, height: COMPACT_ROW + 4 };
  const failed = { ...first, y: 306, height: COMPACT_ROW };
  const completed = { ...prioritized, y: failed.y, height: COMPACT_ROW };
  const board = { x: 0, y: HEIGHT.narrow - COMPACT_ROW, width: inner, height: COMPACT_ROW };
  const x = width - 1;
  return {
    boxes: { repeat, delayed, wait, prioritized, active, completed, failed, board },
    arrows: {
      schedule: across(repeat, delayed),
      toWait: { from: bottom(delayed, delayed.x), to: top(wait, wait.width - 8) },
      toPrioritized: down(delayed, prioritized),
      fromWait: down(wait, active),
      fromPrioritized: down(prioritized, active),
      complete: down(active, completed),
      fail: down(active, failed),
    },
    retry: [right(active), { ...right(active), x }, { ...right(delayed), x }, right(delayed)],
  };
}

const HEADER = 28;
const GAP = 6;

/** The card positions that fit under a box's heading, row by row. Sizes are in px. */
export function slotsIn(box: Rect, height: number, minWidth = 86): Rect[] {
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

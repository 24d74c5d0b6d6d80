import { grid, type Point, type Rect } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

export const HEIGHT = { wide: 326, narrow: 420 };

/** The parts that stay hidden until they are needed. Their neighbours take up the space. */
export type Revealed = Readonly<Record<'repeat' | 'board' | 'failed', boolean>>;

export interface Layout {
  readonly boxes: Readonly<Record<Part | 'app' | 'repeat' | 'board', Rect>>;
  readonly arrows: Readonly<Record<string, { from: Point; to: Point }>>;
  /** The corners of the path from the worker back to `delayed`. */
  readonly retry: readonly [Point, Point, Point, Point];
  /** Where the worker's jobs and its three buttons go. */
  readonly activeSlots: readonly Rect[];
  readonly workerButton: (index: number) => Rect;
}

/** Lane heights in px, for full and compact cards. */
const ROW = 74;
const COMPACT_ROW = 60;
export const CARD_HEIGHT = 40;
/** The space between an arrow and its box. */
const CLEARANCE = 2;
/** The space left beside a box for the arrow from the app to `prioritized`. */
const BYPASS = 24;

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
export function wideLayout(width: number, shown: Revealed): Layout {
  const gap = Math.round(width * 0.038);
  const side = Math.max(Math.round(width * 0.18), 106);
  const workerWidth = Math.max(Math.round(width * 0.17), 116);
  const both = { y: ROW + 24, height: 206 };
  const upper = { y: both.y, height: ROW + 4 };
  const lower = { y: upper.y + upper.height + 6, height: both.height - upper.height - 6 };
  const ready = { x: side + gap, width: width - 2 * side - workerWidth - 3 * gap };
  const finished = { x: width - side, width: side };

  const delayed = { x: 0, width: side, ...both };
  const wait = { x: ready.x + BYPASS, width: ready.width - BYPASS, ...upper };
  const prioritized = { ...ready, ...lower };
  const active = { x: finished.x - gap - workerWidth, width: workerWidth, ...both };
  const completed = { ...finished, ...both, ...(shown.failed && { height: lower.height }) };
  const failed = { ...finished, y: both.y + lower.height + 6, height: upper.height };
  const repeat = { x: 0, y: 0, width: side, height: ROW };
  const board = { x: width - Math.max(Math.round(width * 0.3), 190), y: 0, height: ROW };
  const appX = shown.repeat ? ready.x : 0;
  const app = { x: appX, y: 0, width: (shown.board ? board.x - 8 : width) - appX, height: ROW };
  const y = HEIGHT.wide - 6;
  return {
    boxes: {
      app,
      repeat,
      delayed,
      wait,
      prioritized,
      active,
      completed,
      failed,
      board: { ...board, width: width - board.x },
    },
    arrows: {
      ...(shown.repeat && { upsert: { from: left(app), to: right(repeat) }, schedule: down(repeat, delayed) }),
      addDelayed: shown.repeat ? { from: bottom(app, app.x), to: right(delayed, delayed.y) } : down(app, delayed),
      add: down(app, wait),
      addPrioritized: { from: bottom(app, ready.x + BYPASS / 3), to: top(prioritized, ready.x + BYPASS / 3) },
      toWait: across(delayed, wait),
      toPrioritized: across(delayed, prioritized),
      fromWait: across(wait, active),
      fromPrioritized: across(prioritized, active),
      complete: across(active, completed),
      ...(shown.failed && { fail: across(active, failed) }),
    },
    retry: [bottom(active), { ...bottom(active), y }, { ...bottom(delayed), y }, bottom(delayed)],
    activeSlots: [{ x: active.x + 8, y: active.y + 36, width: workerWidth - 16, height: CARD_HEIGHT }],
    workerButton: grid(
      { x: active.x + 8, y: active.y + 90, width: workerWidth - 16, height: 108 },
      { rows: 3, gap: 6 },
    ),
  };
}

/** Jobs travel from top to bottom. */
export function narrowLayout(width: number, shown: Revealed): Layout {
  const inner = width - 14;
  const first = { x: 0, width: 110 };
  const second = { x: 116, width: inner - 116 };
  const app = { x: 0, y: 0, width: shown.board ? 120 : width, height: COMPACT_ROW };
  const board = { ...app, x: 126, width: width - 126 };
  const repeat = { x: 0, width: 100, y: 76, height: ROW };
  const delayed = { ...repeat, x: second.x + BYPASS, width: second.width - BYPASS };
  const wait = { ...first, y: 166, height: ROW };
  const prioritized = { ...wait, ...second };
  const active = { x: 0, y: 256, width: inner, height: 88 };
  const failed = { ...first, y: HEIGHT.narrow - COMPACT_ROW, height: COMPACT_ROW };
  const completed = { ...failed, width: inner, ...(shown.failed && second) };
  const x = width - 1;
  return {
    boxes: { app, repeat, delayed, wait, prioritized, active, completed, failed, board },
    arrows: {
      ...(shown.repeat ? { upsert: down(app, repeat), schedule: across(repeat, delayed) } : { add: down(app, wait) }),
      addDelayed: shown.board ? { from: bottom(app, app.width), to: top(delayed, delayed.x) } : down(app, delayed),
      addPrioritized: {
        from: bottom(app, Math.min(second.x + BYPASS / 2, app.width - 8)),
        to: top(prioritized, second.x + BYPASS / 2),
      },
      toWait: { from: left(delayed, delayed.y + 56), to: top(wait, wait.width - 14) },
      toPrioritized: down(delayed, prioritized),
      fromWait: down(wait, active),
      fromPrioritized: down(prioritized, active),
      complete: down(active, completed),
      ...(shown.failed && { fail: down(active, failed) }),
    },
    retry: [right(active), { ...right(active), x }, { ...right(delayed), x }, right(delayed)],
    activeSlots: [{ x: inner - 110, y: active.y + 6, width: 104, height: 26 }],
    workerButton: grid({ x: 6, y: active.y + 38, width: inner - 12, height: 44 }, { columns: 3, gap: 6 }),
  };
}

const HEADER = 28;
const GAP = 6;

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

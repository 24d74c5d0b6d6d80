import { grid, type Point, type Rect } from '#ui/drawing/index.ts';
import type { Part } from './queue.ts';

/** The narrow drawing fits between the task and the tools, which stay in view on a phone. */
export const HEIGHT = { wide: 326, narrow: 392 };

/** The parts that stay hidden until they are needed. Their neighbours take up the space. */
export interface Revealed extends Readonly<Record<'repeat' | 'board' | 'failed', boolean>> {
  /** Whether the worker has ever taken a job. */
  readonly outcomes: boolean;
  /** How many cards each ready key needs room for. */
  readonly wait: number;
  readonly prioritized: number;
}

interface Link {
  readonly from: Point;
  readonly to: Point;
}

export interface Layout {
  /** `wait` and `prioritized` share `ready`, with `wait` nearer the worker. */
  readonly boxes: Readonly<Record<Part | 'app' | 'repeat' | 'ready' | 'board', Rect>>;
  readonly arrows: Readonly<Record<string, Link>>;
  /** The path from the worker back to `delayed`. */
  readonly retry: Link & { readonly corners: readonly Point[] };
  /** The heights of a card with and without a detail line, in px. */
  readonly cards: { readonly full: number; readonly compact: number };
  /** Where the worker's job and its three buttons go. */
  readonly activeSlot: Rect;
  readonly workerButton: (index: number) => Rect;
}

/** A card this tall, in px, has room for an envelope's flap. */
export const ENVELOPE_HEIGHT = 64;
const HEADER = 25;
const GAP = 5;
const MIN_LANE = 108;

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

/** Shares a row between the ready keys by their number of cards. @returns their widths, in px */
function share({ width }: Rect, { wait, prioritized }: Revealed): [wait: number, prioritized: number] {
  if (wait === 0 || prioritized === 0) return [width, width];
  const first = Math.min(Math.max((width * wait) / (wait + prioritized), MIN_LANE), width - GAP - MIN_LANE);
  return [first, width - GAP - first];
}

/** Jobs travel from left to right, and `delayed` is a detour above. */
export function wideLayout(width: number, shown: Revealed): Layout {
  const gap = Math.round(width * 0.04);
  const side = Math.max(Math.round(width * 0.15), 126);
  const rows = shown.outcomes || shown.board ? { y: 0, height: 94, pitch: 116 } : { y: 26, height: 104, pitch: 140 };
  const row = (index: number, x: number, end: number): Rect => ({
    x,
    y: rows.y + index * rows.pitch,
    width: end - x,
    height: rows.height,
  });
  const active = { x: width - side, y: 116, width: side, height: shown.outcomes ? 210 : 142 };
  const [start, end] = [side + gap, active.x - gap];
  const [repeat, delayed, failed] = [row(0, 0, side), row(0, start, end), row(0, active.x, width)];
  const [app, ready] = [row(1, 0, side), row(1, start, end)];
  const [waitWidth, prioritizedWidth] = share(ready, shown);
  const [wait, prioritized] = [row(1, end - waitWidth, end), row(1, start, start + prioritizedWidth)];
  const board = row(2, 0, Math.max(width * 0.28, 190));
  const completed = row(2, shown.board ? board.width + 12 : start, end);
  const inside = { x: active.x + 8, width: side - 16 };
  return {
    boxes: { app, repeat, delayed, ready, wait, prioritized, active, completed, failed, board },
    arrows: {
      ...(shown.repeat && { upsert: { from: top(app), to: bottom(repeat) }, schedule: across(repeat, delayed) }),
      delay: { from: right(app, app.y + 6), to: left(delayed, delayed.y + delayed.height - 6) },
      add: across(app, ready),
      promote: down(delayed, ready),
      take: across(ready, active),
      ...(shown.outcomes && { complete: { from: left(active, left(completed).y), to: right(completed) } }),
      ...(shown.failed && { fail: { from: top(active), to: bottom(failed) } }),
    },
    retry: { from: left(active, active.y + 10), corners: [], to: right(delayed, delayed.y + delayed.height - 20) },
    cards: { full: ENVELOPE_HEIGHT, compact: 28 },
    activeSlot: { ...inside, y: active.y + 58, height: 36 },
    workerButton: grid({ ...inside, y: active.y + 102, height: 102 }, { rows: 3, gap: 4 }),
  };
}

/** Jobs travel from top to bottom. A retry takes the left margin, and the arrow past `delayed` takes the right. */
export function narrowLayout(width: number, shown: Revealed): Layout {
  const x = shown.outcomes ? 14 : 0;
  const app = { x: 0, y: 0, width: shown.board ? 126 : width, height: shown.board ? 56 : 34 };
  const board = { ...app, x: 132, width: width - 132 };
  const repeat = { x, y: app.height + 14, width: 100, height: 68 };
  const delayedX = shown.repeat ? x + 114 : x;
  const delayed = { ...repeat, x: delayedX, width: width - 14 - delayedX };
  const ready = { x, y: repeat.y + 82, width: width - x, height: 159 - repeat.y };
  const [waitWidth, prioritizedWidth] = share(ready, shown);
  const wait = { ...ready, width: waitWidth };
  const prioritized = { ...ready, x: width - prioritizedWidth, width: prioritizedWidth };
  const active = { x, y: 256, ...(shown.outcomes ? { width: 126, height: 87 } : { width, height: 136 }) };
  const completed = { x: 154, y: active.y, width: width - 154, height: shown.failed ? 58 : active.height };
  const failed = { ...completed, y: active.y + 61, height: 26 };
  return {
    boxes: { app, repeat, delayed, ready, wait, prioritized, active, completed, failed, board },
    arrows: {
      ...(shown.repeat && { upsert: down(app, repeat), schedule: across(repeat, delayed) }),
      delay:
        shown.repeat && shown.board ? { from: bottom(app, 120), to: top(delayed, delayed.x + 4) } : down(app, delayed),
      add: down(app, ready, top(ready, width - 6)),
      promote: down(delayed, ready),
      take: down(shown.wait > 0 ? wait : prioritized, active),
      ...(shown.outcomes && { complete: across(active, completed) }),
      ...(shown.failed && { fail: across(active, failed) }),
    },
    retry: {
      from: left(active),
      corners: [
        { x: 1, y: left(active).y },
        { x: 1, y: ready.y - 7 },
        { x: delayed.x - 12, y: ready.y - 7 },
      ],
      to: left(delayed, ready.y - 18),
    },
    cards: { full: 38, compact: 26 },
    activeSlot: { x: x + 4, y: active.y + 56, width: 118, height: 26 },
    workerButton: grid({ x: 4, y: 345, width: width - 8, height: 44 }, { columns: 3, gap: 4 }),
  };
}

/** The card positions under a box's heading, row by row. Cards narrow until `count` fit. Sizes are in px. */
export function slotsIn(box: Rect, height: number, count: number, minWidth = 87): Rect[] {
  const fitting = (width: number): number => Math.floor((box.width - GAP) / (width + GAP));
  const rows = Math.floor((box.height - HEADER) / (height + GAP));
  const columns = Math.min(Math.max(count, fitting(Math.max(1.65 * height, 90))), fitting(minWidth)) || 1;
  const pitch = (box.width - GAP) / columns;
  return Array.from({ length: rows * columns }, (_, index) => ({
    x: box.x + GAP + (index % columns) * pitch,
    y: box.y + HEADER + Math.floor(index / columns) * (height + GAP),
    width: pitch - GAP,
    height,
  }));
}

import { grid, type Rect, type StageSize } from '#ui/drawing/index.ts';

export const HEIGHT = { wide: 360, narrow: 424 };
export const PRIORITIES = [1, 2, 3];
export const BUTTON = 44;

export interface Layout {
  readonly worker: Rect;
  readonly set: Rect;
  /** The space between two bands, which the thread runs along. */
  readonly gutter: number;
  /** How many cards fit in a band, and in the worker. */
  readonly capacity: number;
  readonly workerCapacity: number;
  readonly band: (priority: number) => Rect;
  readonly slot: (priority: number, column: number) => Rect;
  /** @param age 0 for the job popped last */
  readonly workerSlot: (age: number) => Rect;
}

/** The worker is beside the set, or above it on a phone. Either way, its first slot lines up with the front of the set. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const worker = isNarrow ? { x: 0, y: 0, width, height: 96 } : { x: 0, y: 0, width: 116, height };
  const set = isNarrow ? { x: 0, y: 128, width, height: height - 128 } : { x: 204, y: 0, width: width - 204, height };
  const gutter = isNarrow ? 5 : 10;
  const bands = grid(
    isNarrow
      ? { x: 6, y: set.y + 28, width: width - 12, height: set.height - 55 }
      : { x: set.x + 10, y: 40, width: set.width - 20, height: height - 50 },
    { rows: PRIORITIES.length, gap: gutter },
  );
  const band = (priority: number): Rect => bands(priority - 1);

  const left = band(1).x + (isNarrow ? 16 : 22);
  const room = band(1).x + band(1).width - BUTTON - (isNarrow ? 16 : 28) - left;
  const capacity = Math.max(Math.floor(room / 94), 3);
  const pitch = Math.min(room / capacity, 104);
  const card = { width: Math.floor(pitch * 0.88), height: isNarrow ? 31 : 34 };
  const slot = (priority: number, column: number): Rect => ({
    x: left + column * pitch,
    y: band(priority).y + (isNarrow ? 18 : 25),
    ...card,
  });
  const workerSlot = (age: number): Rect =>
    isNarrow
      ? { x: left + age * pitch, y: 34, ...card }
      : { x: (worker.width - card.width) / 2, y: age === 0 ? slot(1, 0).y : 122 + 76 * age, ...card };
  const workerCapacity = isNarrow ? Math.floor((width - left) / pitch) : 3;
  return { worker, set, gutter, capacity, workerCapacity, band, slot, workerSlot };
}

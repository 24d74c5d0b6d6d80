/** Time runs from left to right on a wide stage, and downwards on a narrow one. */
import { grid, stackRows, type Drag, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import { groups } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { JOBS } from '../shared/data/jobs.ts';
import { FIRST_SECOND, LAST_SECOND } from './delayed-set.ts';

export const HEIGHT = 380;
const FLAG = { width: 78, height: 46, pitch: 54, minPitch: 27 };
const ROW = { width: 96, height: 32, pitch: 36 };
const SECONDS = [FIRST_SECOND, LAST_SECOND];

export interface Layout {
  readonly isVertical: boolean;
  /** Maps Unix seconds to px along the axis. */
  readonly scale: ScaleLinear<number, number>;
  /** The area beside the axis that holds the set. */
  readonly field: Rect;
  /** The point at a time, `depth` px from the axis into the field. */
  readonly point: (second: number, depth?: number) => Point;
  readonly worker: Rect;
  /** Where the worker puts the jobs that it claims. */
  readonly slot: (index: number) => Rect;
}

export function layOut({ width, isNarrow }: StageSize): Layout {
  if (isNarrow) {
    const worker = { x: width - 92, y: 0, width: 92, height: HEIGHT };
    const field = { x: 70, y: 0, width: worker.x - 76, height: HEIGHT };
    const scale = scaleLinear(SECONDS, [ROW.pitch, HEIGHT - ROW.pitch]);
    const tray = { x: worker.x + 5, y: 122, width: worker.width - 10, height: HEIGHT - 127 };
    const point: Layout['point'] = (second, depth = 0) => ({ x: field.x + depth, y: scale(second) });
    return { isVertical: true, scale, field, point, worker, slot: grid(tray, { rows: JOBS.length, gap: 4 }) };
  }
  const field = { x: 0, y: 36, width, height: 214 };
  const worker = { x: 0, y: 290, width, height: HEIGHT - 290 };
  const scale = scaleLinear(SECONDS, [FLAG.width, width - FLAG.width]);
  const left = width < 660 ? 146 : 176;
  const tray = { x: left, y: worker.y + 22, width: width - left - 10, height: FLAG.height };
  const point: Layout['point'] = (second, depth = 0) => ({ x: scale(second), y: field.y + field.height - depth });
  return { isVertical: false, scale, field, point, worker, slot: grid(tray, { columns: JOBS.length, gap: 5 }) };
}

/** The part of the field that the clock has passed. */
export function dueRegion({ isVertical, field, scale }: Layout, now: number): Rect {
  return { ...field, [isVertical ? 'height' : 'width']: scale(now) };
}

/** A card for each due time, in order. Each lies wholly on its own side of the now line. */
export function placeCards(layout: Layout, seconds: readonly number[], now: number): Rect[] {
  return (layout.isVertical ? placeRows : placeFlags)(layout, seconds, now);
}

/** A card is a flag on a pole at its due time. It swings to the other side when it comes due. */
function placeFlags({ scale, field }: Layout, seconds: readonly number[], now: number): Rect[] {
  // Stacking from the far end means that a claim never moves the cards that remain.
  const rows = stackRows(
    seconds.toReversed().map((second) => scale(second)),
    FLAG.width + 3,
  ).toReversed();
  const pitch = Math.min(Math.max((field.height - 74) / (Math.max(...rows) + 1), FLAG.minPitch), FLAG.pitch);
  const height = Math.min(pitch - 3, FLAG.height);
  const bottom = field.y + field.height - 48;
  return seconds.map((second, rank) => ({
    x: second <= now ? scale(second) - FLAG.width + 1 : scale(second) - 1,
    y: bottom - height - pitch * rows[rank]!,
    width: FLAG.width,
    height,
  }));
}

/** A card is level with its due time unless the now line or a neighbour pushes it aside. Ties sit in pairs. */
function placeRows({ scale, field }: Layout, seconds: readonly number[], now: number): Rect[] {
  const rows = groups(seconds, (second) => second).flatMap(([second, { length }]) =>
    Array.from({ length: Math.ceil(length / 2) }, (_, row) => ({
      second,
      cards: Math.min(length - 2 * row, 2),
      y: scale(second) - ROW.height / 2,
    })),
  );
  const pushDown = (some: typeof rows, top: number): void => {
    for (const [index, row] of some.entries()) row.y = Math.max(row.y, index ? some[index - 1]!.y + ROW.pitch : top);
  };
  const pushUp = (some: typeof rows, bottom: number): void => {
    let limit = bottom - ROW.height;
    for (const row of some.toReversed()) {
      row.y = Math.min(row.y, limit);
      limit = row.y - ROW.pitch;
    }
  };
  pushUp(
    rows.filter(({ second }) => second <= now),
    scale(now) - 4,
  );
  pushDown(
    rows.filter(({ second }) => second > now),
    scale(now) + 4,
  );
  pushDown(rows, 0);
  pushUp(rows, HEIGHT);
  return rows.flatMap(({ cards, y }) => {
    const width = Math.min((field.width - 16 - 7 * (cards - 1)) / cards, ROW.width);
    return Array.from({ length: cards }, (_, column) => ({
      x: field.x + 12 + (width + 7) * column,
      y,
      width,
      height: ROW.height,
    }));
  });
}

/** What the clock and the cards can be dragged to. */
export function dragAlong({ scale, isVertical }: Layout): Pick<Drag, 'min' | 'max' | 'step' | 'scale' | 'axis'> {
  return { min: FIRST_SECOND, max: LAST_SECOND, step: 5, scale, axis: isVertical ? 'y' : 'x' };
}

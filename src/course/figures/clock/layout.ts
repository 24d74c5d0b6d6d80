/** Time runs from left to right on a wide stage, and downwards on a narrow one. */
import { createTrack, grid, stackRows } from '#ui/drawing/index.ts';
import type { Drag, Point, Rect, StageSize, Track } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import { JOBS } from '../shared/data/jobs.ts';
import { FIRST_SECOND, LAST_SECOND } from './delayed-set.ts';

export const HEIGHT = 380;
const SIGN = { width: 80, height: 44, pole: 64 };
const ROW = { width: 100, height: 38, leader: 7 };
const GAP = 3;
const SECONDS = [FIRST_SECOND, LAST_SECOND] as const;

export interface Layout {
  readonly isVertical: boolean;
  /** The axis, in Unix seconds. */
  readonly track: Track;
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
    const worker = { x: width * 0.74, y: 0, width: width * 0.26, height: HEIGHT };
    const field = { x: 68, y: 0, width: worker.x - 70, height: HEIGHT };
    const track = createTrack({ ...field, y: 72, height: HEIGHT - 92 }, SECONDS, true);
    const tray = { x: worker.x + 3, y: 106, width: worker.width - 6, height: HEIGHT - 110 };
    const slot = grid(tray, { rows: JOBS.length, gap: 4 });
    return { isVertical: true, track, field, point: track.point, worker, slot };
  }
  const field = { x: 0, y: 36, width, height: 214 };
  const worker = { x: 0, y: HEIGHT - 58, width, height: 58 };
  const axis = { x: 44, y: field.y + field.height, width: width - 88, height: 0 };
  const track = createTrack(axis, SECONDS, false);
  const tray = { x: 128, y: worker.y + 7, width: width - 135, height: SIGN.height };
  const slot = grid(tray, { columns: JOBS.length, gap: 4 });
  return { isVertical: false, track, field, point: (second, depth = 0) => track.point(second, -depth), worker, slot };
}

/** The part of the field that the clock has passed. */
export function dueRegion({ isVertical, field, track }: Layout, now: number): Rect {
  return { ...field, [isVertical ? 'height' : 'width']: track.scale(now) };
}

/** A card for each due time: on top of its pole, or level with its pin. Crowded cards get thinner. */
export function placeCards({ isVertical, field, track, point }: Layout, seconds: readonly number[]): Rect[] {
  // Stacking from the far end means that a claim never moves the cards that remain.
  const order = range(seconds.length).toSorted((a, b) => seconds[b]! - seconds[a]!);
  const positions = order.map((rank) => track.scale(seconds[rank]!));
  const levels = stackRows(positions, (isVertical ? ROW.height : SIGN.width) + GAP);
  const room = isVertical ? field.width - ROW.leader : field.height - SIGN.pole - 24;
  const pitch = Math.min(room / Math.max(...levels.map((level) => level + 1), 2), isVertical ? ROW.width : 52);
  return seconds.map((second, rank) => {
    const { x, y } = point(second, (isVertical ? ROW.leader : SIGN.pole) + pitch * levels[order.indexOf(rank)]!);
    const isAlone = positions.filter((other) => Math.abs(other - y) < ROW.height + GAP).length === 1;
    const height = Math.min(pitch - GAP, SIGN.height);
    return isVertical
      ? { x, y: y - ROW.height / 2, width: Math.max(pitch - GAP, isAlone ? SIGN.width : 0), height: ROW.height }
      : { x: x - SIGN.width / 2, y: y - height, width: SIGN.width, height };
  });
}

/** What the clock and the cards can be dragged to. */
export function dragAlong({ track: { scale, axis } }: Layout): Pick<Drag, 'min' | 'max' | 'step' | 'scale' | 'axis'> {
  return { min: FIRST_SECOND, max: LAST_SECOND, step: 5, scale, axis };
}

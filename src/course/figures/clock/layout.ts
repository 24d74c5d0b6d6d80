/** Time runs from left to right, and each job has a row of its own, in score order. */
import { createTrack, grid, JOB } from '#ui/drawing/index.ts';
import type { Drag, Rect, StageSize, Track } from '#ui/drawing/index.ts';
import { JOBS } from '../shared/data/jobs.ts';
import { FIRST_SECOND, LAST_SECOND } from './delayed-set.ts';

export const HEIGHT = { wide: 412, narrow: 380 };
const WORKER_HEIGHT = 56;
/** Room for the worker's sleeps, between the last row and the axis, in px. */
const SLEEPS_HEIGHT = 28;

export interface Layout {
  /** The axis, in Unix seconds. */
  readonly track: Track;
  /** The area above the axis that holds the set. */
  readonly field: Rect;
  readonly row: (index: number) => Rect;
  readonly worker: Rect;
}

export function layOut({ width, height }: StageSize): Layout {
  const worker = { x: 0, y: height - WORKER_HEIGHT, width, height: WORKER_HEIGHT };
  const field = { x: 0, y: 34, width, height: worker.y - 61 };
  const axis = { x: 58, y: field.y + field.height, width: width - 84, height: 0 };
  const rows = { ...field, y: field.y + 3, height: field.height - SLEEPS_HEIGHT - 3 };
  const row = grid(rows, { rows: JOBS.length, gap: 2 });
  return { track: createTrack(axis, [FIRST_SECOND, LAST_SECOND], false), field, row, worker };
}

/** A card sits beside its pin, on the side away from now if there is room, so that the clock does not cut through it. */
export function placeCard({ field, track, row }: Layout, index: number, second: number, isDue: boolean): Rect {
  const width = Math.min(Math.max(field.width * 0.16, 73), JOB.width);
  const pin = track.scale(second);
  const x = isDue || pin + width > field.width + 12 ? pin - width - 11 : pin + 8;
  return { ...row(index), x: Math.min(Math.max(x, 0), field.width - width), width };
}

/** What the clock and the cards can be dragged to. */
export function dragAlong({ track: { scale } }: Layout): Pick<Drag, 'min' | 'max' | 'step' | 'scale'> {
  return { min: FIRST_SECOND, max: LAST_SECOND, step: 5, scale };
}

import { sort } from 'd3-array';
import type { JobRecord } from '#engine/runtime/index.ts';
import { isFinished, type Period } from './layout.ts';

/** The part of a run on which a timeline opens. */
export interface Focus {
  /** The first of these is selected. */
  readonly jobs: readonly JobRecord[];
  readonly period: Period;
  readonly playhead: number;
}

/** When a job finished or was removed. Undefined if it was still in the queue at the end of the run. */
export function jobEnd({ spans }: JobRecord): number | undefined {
  const last = spans.at(-1)!;
  return isFinished(last) ? last.from : last.to;
}

/** Puts the jobs in focus first, and those that had ended before its period last. */
export function sortByFocus(all: readonly JobRecord[], { jobs, period: [from] }: Focus): JobRecord[] {
  return [...new Set([...jobs, ...sort(all, (job) => (jobEnd(job) ?? Infinity) < from)])];
}

import type { ReactNode } from 'react';
import type { JobLook, JobState } from '../../cast/index.ts';
import type { Tone } from '../../tone.ts';
import type { Point, Rect } from '../../types.ts';

/** All times are in the figure's own unit, which is that of its playhead. */
export interface TimedJob {
  readonly member: string;
  readonly due: number;
  readonly state: JobState;
  /** Up to ten characters under the name, such as its due time or how late it is. */
  readonly detail?: ReactNode;
  readonly stamp?: number | undefined;
  /** Shown in a callout while the reader points at a job that can be dragged, and for the head if there is room. */
  readonly score?: number | undefined;
}

/** A job that the reader is holding, with the due time that it had when they picked it up. */
export type HeldJob = Pick<TimedJob, 'member' | 'due'> & { readonly hasMoved?: boolean };

export interface ClaimedJob extends TimedJob {
  readonly claimedAt: number;
}

/** A span in which the worker did nothing. */
export interface Sleep {
  readonly from: number;
  readonly to: number;
  /** A word or two, and then the length. */
  readonly label: readonly [kind: string, length: string];
  readonly tone: Tone;
  /** Draws it dotted, and fills it in as the playhead passes. */
  readonly isAhead?: boolean;
}

/** Where a job is, and how it looks there. */
export interface Perch extends Point {
  readonly job: TimedJob;
  readonly look: JobLook;
  /** What its labels and its body cover, relative to its feet. */
  readonly boxes: readonly Rect[];
}

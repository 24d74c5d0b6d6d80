import type { ReactNode } from 'react';
import type { JobLook, JobState } from '../../cast/index.ts';
import type { Point } from '../../types.ts';

export interface QueuedJob {
  /** A byte string, as in Redis. */
  readonly member: string;
  /** Defaults to `waiting`. The job that runs next is always drawn as `ready`. */
  readonly state?: JobState | undefined;
  /** Drawn as a stamp, and in the set as a sliver too. */
  readonly arrival?: number | undefined;
}

export interface ScoredJob extends QueuedJob {
  readonly score: number;
  /** Drawn as one block per unit. Without it, the plinth is as tall as the plain score. */
  readonly priority?: number | undefined;
  /** For a score that cannot be drawn to scale: a height from 1 to `levels`, and the text on and under the plinth. */
  readonly plinth?: {
    readonly level: number;
    readonly label: ReactNode;
    readonly caption: ReactNode;
    readonly isMuted?: boolean | undefined;
  };
}

/** A position in the set, counted from 0. */
export interface Ranked {
  readonly member: string;
  readonly rank: number;
}

/** What is in the line. */
export interface LineContents {
  /** The sorted set, in its own order. */
  readonly set: readonly ScoredJob[];
  /** A list that the worker empties first, in the order in which its jobs will run. */
  readonly list?: readonly QueuedJob[] | undefined;
  /** The jobs that the worker has taken, oldest first. */
  readonly taken?: readonly string[] | undefined;
  /** The same jobs with the scores that they had. Pass it once the line is empty, to list them in the free space. */
  readonly popped?: readonly ScoredJob[] | undefined;
  /** A row above the line, where jobs wait until they are added. */
  readonly arrivals?: readonly QueuedJob[] | undefined;
  /** How many of the set's jobs to make room for. Any that do not fit are counted in gaps. */
  readonly capacity: number;
  /** The largest priority or plain score that is drawn to scale. Larger ones get a broken plinth, unless it is 1. */
  readonly levels: number;
  /** The job that was just added, or that was just moved from the rank `from`. It is never hidden in a gap. */
  readonly moved?: { readonly member: string; readonly from?: number | undefined } | undefined;
  /** Draws a job at this rank instead of its own, because it has not gone there yet. */
  readonly paused?: Ranked | undefined;
  /** Whether the reader is holding the paused job. Its new score is already in force, so the labels follow the set. */
  readonly isHeld?: boolean | undefined;
  /** Keeps this job out of the gaps, in place of the one that moved. */
  readonly revealed?: string | undefined;
  /** Keeps this job out of the gaps too, if the head and the job that moved leave room for it. */
  readonly watched?: string | undefined;
  /** What to print on the floor under each job of the set. */
  readonly captions?: 'scores' | 'sums' | undefined;
  /** The words on an arrow from the head to the worker. Without them there is no arrow. */
  readonly exit?: string | undefined;
  /** Overrides a slot's width and the tallest plinth, in px, and the number of rows of captions and of taken jobs. */
  readonly sizes?: Partial<Record<'minSlot' | 'maxSlot' | 'tallest' | 'captionRows' | 'shelfRows', number>>;
  /** Whether the worker takes the highest score, in which case `set` is in reverse order. */
  readonly isHighestFirst?: boolean | undefined;
  /** The name to show for a member. Defaults to the member itself. */
  readonly nameOf?: (member: string) => string;
}

export interface PlinthShape {
  readonly top: number;
  /** The arrival number's share of the height. */
  readonly sliver: number;
  readonly isBroken: boolean;
}

/** Where a job is, and how it looks there. */
export interface Spot extends Point {
  readonly member: string;
  readonly zone: 'arrivals' | 'list' | 'set' | 'worker' | 'shelf';
  /** Counted in a gap, or in the shelf's heading, instead of being drawn. */
  readonly isHidden?: boolean;
  readonly look: JobLook;
  readonly plinth?: (PlinthShape & { readonly job: ScoredJob }) | undefined;
  /** The job with its score, while the shelf is showing the pop order. */
  readonly popped?: ScoredJob | undefined;
}

import type { JobLook, JobState, Mood } from '../../cast/index.ts';
import type { Tone } from '../../tone.ts';
import type { Point } from '../../types.ts';
import type { QueuedJob, ScoredJob, Spot } from '../line/types.ts';

/** A job that is, or was, in the delayed set. It keeps its slot after it has left. */
export interface DelayedJob {
  readonly member: string;
  /** In the clock's unit. */
  readonly due: number;
  /** What the ruler says under it. */
  readonly time: { readonly text: string; readonly tone?: Tone | undefined };
  readonly state: JobState;
  /** 0 means no priority. */
  readonly priority?: number | undefined;
  /** `held` has been removed by a script that has yet to put it anywhere. */
  readonly status: 'delayed' | 'held' | 'gone';
  /** The colour of the arrow that shows its path into the line. */
  readonly trail?: Tone | undefined;
}

export interface PromotionContents {
  /** In due order. */
  readonly delayed: readonly DelayedJob[];
  /** The wait list in run order, if the figure has one. */
  readonly list?: readonly QueuedJob[] | undefined;
  /** The prioritized set, if the figure has one. */
  readonly set?: readonly ScoredJob[] | undefined;
  /** Without a worker, the line starts under the first delayed job. */
  readonly worker?:
    | { readonly mood: Mood; readonly job?: { readonly member: string; readonly isFinished?: boolean } | undefined }
    | undefined;
  /** The job that the event is about. */
  readonly marked?: string | undefined;
}

/** Where a job is, and how it looks there. */
export interface Place extends Point, Pick<Spot, 'plinth' | 'isHidden'> {
  readonly member: string;
  readonly zone: Spot['zone'] | 'delayed' | 'held';
  readonly look: JobLook;
}

import type { Lesson } from '#engine/runtime/index.ts';

/** Something worth knowing about a run that the program itself may not print. */
export interface Note {
  /** A warning is almost certainly a mistake. Anything that a correct program can cause is only information. */
  readonly level: 'warning' | 'info';
  readonly kind:
    | 'option'
    | 'wrong-queue'
    | 'no-worker'
    | 'no-jobs'
    | 'duplicate'
    | 'failure'
    | 'due'
    | 'exit'
    | 'limit';
  /** Backticks mark code. */
  readonly text: string;
  /** An error message, shown exactly as it is. */
  readonly quote?: string;
  /** A short form of the note for the status line. */
  readonly status?: string | undefined;
  readonly place?: Place | undefined;
  readonly lesson?: Lesson | undefined;
  /** Longer runs to offer, with their durations in ms. */
  readonly reruns?: readonly { readonly label: string; readonly duration: number }[];
}

export interface Place {
  readonly process: string;
  readonly line: number;
}

/** Everything that determines a run. Times are in virtual ms since its start unless stated otherwise. */
export interface RunSpec {
  readonly files: readonly ProgramFile[];
  readonly faults: readonly Fault[];
  readonly duration: number;
  /** In Unix ms. */
  readonly startTime: number;
  /** An IANA name. */
  readonly timeZone: string;
  readonly seed: number;
}

/** A JavaScript or TypeScript file that runs as one process, unless another file imports it. */
export interface ProgramFile {
  /** Unique within the run, such as `worker.js`. */
  readonly name: string;
  readonly source: string;
  /** Defaults to 0. */
  readonly startAt?: number;
}

export type Fault = { readonly at: number; readonly process: string } &
  /** A run sets `line` on a kill that a harness injected, to the line that the process had reached. */
  (
    | { readonly kind: 'start' | 'kill' | 'sigterm'; readonly line?: number }
    /** `ms` is how long a freeze or disconnection lasts, or how far ahead a skewed clock is. */
    | { readonly kind: 'freeze' | 'disconnect' | 'skew'; readonly ms: number }
  );

export const DEFAULT_SETTINGS: Omit<RunSpec, 'files'> = {
  faults: [],
  duration: 600_000,
  startTime: Date.UTC(2024, 0, 30, 21),
  timeZone: 'UTC',
  seed: 1,
};

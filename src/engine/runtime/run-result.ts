import type { RunRecord } from './record/run-record.ts';
import type { Fault } from './run-spec.ts';

/** What a run produced, as plain data that can be posted between threads. Times are in virtual ms since its start. */
export interface RunResult {
  readonly lines: readonly ConsoleLine[];
  /** Uncaught errors and exceeded limits. */
  readonly errors: readonly RunError[];
  /** Earlier than the duration if every process has exited or a limit was reached. */
  readonly endedAt: number;
  readonly record: RunRecord;
  /** One entry per start of a process. */
  readonly processes: readonly ProcessRun[];
  readonly notices?: readonly Notice[];
  /** The faults that a harness caused through `lab:supervisor`. */
  readonly injectedFaults?: readonly Fault[];
  /** The lines on which a method that adds jobs, or a worker's `run()`, was called. */
  readonly calls?: readonly Pick<RunError, 'process' | 'line'>[];
}

/** Where the run may differ from Node or Redis, or a mistake that BullMQ does not explain. */
export interface Notice extends RunError {
  readonly mistake?: 'key-prefix' | 'not-a-number' | 'unawaited' | 'background-work' | 'kept-schedule';
}

export interface ProcessRun {
  readonly name: string;
  readonly startedAt: number;
  /** Missing if it was still running. */
  readonly endedAt?: number;
  /** Present if the program ended itself with a code other than 0. */
  readonly exitCode?: number;
}

export interface ConsoleLine {
  readonly at: number;
  readonly process: string;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

export interface RunError {
  readonly at: number;
  readonly message: string;
  /** The reader's file and 1-based line, where known. */
  readonly process?: string;
  readonly line?: number;
}

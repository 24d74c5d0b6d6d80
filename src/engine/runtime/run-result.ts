import type { RunRecord } from './record/run-record.ts';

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
  /** Where the run may differ from Node or Redis, such as a command that the lab lacks. */
  readonly notices?: readonly RunError[];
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

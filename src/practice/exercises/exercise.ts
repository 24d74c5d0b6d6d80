import type { ProgramFile, RunSpec } from '#engine/runtime/index.ts';
import { formatSeconds } from '#lib/time.ts';

/** A broken program and the means to judge a fix. Text may contain `code` in backticks. */
export interface Exercise<Report = unknown> {
  readonly title: string;
  readonly symptom: string;
  readonly hints: readonly string[];
  readonly starter: ProgramFile;
  readonly solution: string;
  readonly explanation: string;
  /** Process names, if the reader's file runs more than once. */
  readonly replicas?: readonly string[];
  /** Whether a fix must also pass the search in `checker/pollers/`, which reorders two pollers' commands. */
  readonly hasRaceSearch?: boolean;
  /** Supplies the workload, then prints what it measured as `report JSON`. The reader cannot edit it. */
  readonly harness: ProgramFile;
  /** A fix must pass each of these in turn. */
  readonly trials: readonly Trial[];
  /** Shown with a pass: what the trials tried, and what they did not. */
  readonly coverage: string;
  judge(report: Report): Finding[];
}

/** An exercise in a lesson. Its conditions and goals together state everything that `judge` requires. */
export interface LessonExercise<Report = unknown> extends Exercise<Report> {
  /** What the check does to the reader's code. */
  readonly conditions: string;
  /** One short sentence for each requirement. */
  readonly goals: readonly string[];
}

/** One run of a check. Its `files` run beside the harness and the reader's code. */
export interface Trial
  extends Pick<RunSpec, 'seed' | 'duration'>, Partial<Pick<RunSpec, 'files' | 'faults' | 'startTime'>> {
  /** What sets it apart from the other trials, such as "with crashes". */
  readonly conditions?: string;
}

export const SEEDS: readonly number[] = [1, 2, 3];

/** What was observed about one requirement. */
export interface Finding {
  readonly passed: boolean;
  readonly text: string;
  /** The events that led to a failure, in order. */
  readonly steps?: readonly string[];
  /** The text of the rules that a failure broke. */
  readonly rules?: readonly string[];
}

/** Passes if there are no offenders. Otherwise it describes the first one. */
export function expectNone<T>(
  offenders: readonly T[],
  success: string,
  describe: (first: T, count: number) => string,
): Finding {
  const passed = offenders.length === 0;
  return { passed, text: passed ? success : describe(offenders[0]!, offenders.length) };
}

/** Rounds up, so that a missed deadline never looks as if it was met. */
export const formatSecondsUp = (ms: number): string => formatSeconds(Math.ceil(ms / 100) * 100, 1);

/** Applies `[before, after]` replacements to a program. Throws if `before` is not found. */
export function patch(source: string, ...edits: readonly (readonly [string, string])[]): string {
  return edits.reduce((text, [before, after]) => {
    if (!text.includes(before)) throw new Error(`The program does not contain ${before}`);
    return text.replace(before, () => after);
  }, source);
}

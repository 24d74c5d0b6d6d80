/** What the queue checker is asked and what it answers. Answers cross the sandbox's boundary, so they have a schema. */
import * as v from 'valibot';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { traceSchema } from '../trace/trace.ts';
import { RULES, type RuleName } from './rules.ts';
import { STEP_COUNT } from './steps.ts';

const text = v.pipe(v.string(), v.maxLength(2000));
const listOf = <T extends v.GenericSchema>(item: T) => v.pipe(v.array(item), v.maxLength(100));
const step = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(STEP_COUNT));

/** Identifies one run of one scenario. */
const replay = v.object({ check: text, scenario: text, order: v.array(text), jobs: listOf(text) });

const check = v.object({
  step,
  part: v.optional(v.picklist([1, 2, 3])),
  title: text,
  passed: v.boolean(),
  /** The scenarios that passed. `orders` is set for those that were searched. */
  scenarios: listOf(
    v.object({ title: text, orders: v.optional(v.number()), runs: v.number(), isComplete: v.boolean() }),
  ),
});

const failure = v.object({
  step,
  message: text,
  explanation: v.optional(text),
  rules: v.optional(listOf(v.picklist(Object.keys(RULES) as RuleName[]))),
  /** The 1-based line most likely at fault, and a few words to show on it. */
  mark: v.optional(v.object({ line: v.pipe(v.number(), v.safeInteger()), text })),
  trace: v.optional(traceSchema),
  replay: v.optional(replay),
});

export const reportSchema = v.object({
  /** The number of steps passed before the first failure. */
  stepsPassed: step,
  checks: listOf(check),
  failure: v.optional(failure),
  /** The request's earlier failure, run again. Missing unless it now comes out right and nothing else fails. */
  fixed: v.optional(traceSchema),
});

/** How many jobs are waiting when costs are measured. */
export const BACKLOGS: readonly number[] = [100, 10_000];

/** Averages for one `add()`, `take()` and `finish()`. Missing if a limit was reached. */
const perJob = v.optional(v.object({ roundTrips: v.number(), commands: v.number(), work: v.number() }));

export const costsSchema = listOf(v.object({ backlog: v.number(), perJob }));

export type Replay = v.InferOutput<typeof replay>;
export type CheckResult = v.InferOutput<typeof check>;
export type ReportedFailure = v.InferOutput<typeof failure>;
export type Report = v.InferOutput<typeof reportSchema>;
export type Costs = v.InferOutput<typeof costsSchema>;

export interface CheckRequest {
  readonly file: ProgramFile;
  /** Steps 1 to this one are checked. */
  readonly lastStep: number;
  /** An earlier failure to run again. */
  readonly replay?: Replay | undefined;
}

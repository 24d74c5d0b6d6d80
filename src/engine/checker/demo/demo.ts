/** A queue's calls, recorded so that the reader can watch them. They cross the sandbox's boundary, so they have a schema. */
import * as v from 'valibot';
import type { ProgramFile } from '#engine/runtime/index.ts';
import type { Replay } from '../queue/report.ts';
import { STEP_COUNT } from '../queue/steps.ts';
import { keysSchema } from '../trace/trace.ts';

/** As many jobs as the scene can draw on a phone. */
export const MAX_JOBS = 5;
export const MAX_EVENTS = 200;

const text = v.pipe(v.string(), v.maxLength(2000));
/** In ms since the start of the run. */
const time = v.pipe(v.number(), v.finite());
const common = { at: time, actor: text };

/** The arguments of one `add()`. */
const job = v.object({ id: text, delay: time, due: time, priority: v.optional(time) });

/** A call that returned, or a crash. `reply` is the result as the console would print it. */
const event = v.variant('kind', [
  v.object({ ...common, kind: v.literal('add'), id: text }),
  v.object({ ...common, kind: v.literal('take'), askedAt: time, reply: text, id: v.optional(text) }),
  v.object({ ...common, kind: v.literal('finish'), id: text }),
  v.object({ ...common, kind: v.literal('nextDue'), reply: text, due: v.optional(time) }),
  v.object({ ...common, kind: v.literal('crash'), during: v.optional(text) }),
]);

/** The keys in Redis once `count` events have happened. */
const state = v.object({ count: v.number(), keys: keysSchema, keyCount: v.number() });

export const demoSchema = v.object({
  step: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(STEP_COUNT)),
  /** In the order in which their `add()` began. */
  jobs: v.pipe(v.array(job), v.maxLength(MAX_JOBS)),
  events: v.pipe(v.array(event), v.maxLength(MAX_EVENTS)),
  /** One for each event after which the keys had changed. */
  states: v.pipe(v.array(state), v.maxLength(MAX_EVENTS)),
  end: time,
  /** Whether this is the test case that failed a check, instead of the step's workload. */
  isFailedCase: v.boolean(),
  /** Whether the run was cut short because `take()` returned too many results. */
  isCapped: v.boolean(),
  /** Why the run ended early, in the checker's words, the job that it is about, and any job that overtook that one. */
  failure: v.optional(
    v.object({ message: text, explanation: v.optional(text), job: v.optional(text), overtaker: v.optional(text) }),
  ),
});

export type Demo = v.InferOutput<typeof demoSchema>;
export type DemoJob = v.InferOutput<typeof job>;
export type DemoEvent = v.InferOutput<typeof event>;

export interface DemoRequest {
  readonly file: ProgramFile;
  /** Numbered from 1. */
  readonly step: number;
  /** The run that failed the check. It is recorded instead of the workload. */
  readonly replay?: Replay | undefined;
}

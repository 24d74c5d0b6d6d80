/** A queue's calls, recorded so that the reader can watch them. They cross the sandbox's boundary, so they have a schema. */
import * as v from 'valibot';
import type { ProgramFile } from '#engine/runtime/index.ts';
import type { Replay } from '../queue/report.ts';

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

export const demoSchema = v.object({
  step: v.picklist([1, 2, 3, 4, 5, 6]),
  /** In the order in which their `add()` began. */
  jobs: v.pipe(v.array(job), v.maxLength(20)),
  events: v.pipe(v.array(event), v.maxLength(MAX_EVENTS)),
  end: time,
  /** Whether this is a race that failed a check, instead of the step's workload. */
  isFailedRace: v.boolean(),
  /** Whether the run was cut short because `take()` returned too many results. */
  isCapped: v.boolean(),
  /** Why the run ended early, in the checker's words, and the job that it is about. */
  failure: v.optional(v.object({ message: text, explanation: v.optional(text), job: v.optional(text) })),
});

export type Demo = v.InferOutput<typeof demoSchema>;
export type DemoJob = v.InferOutput<typeof job>;
export type DemoEvent = v.InferOutput<typeof event>;

export interface DemoRequest {
  readonly file: ProgramFile;
  /** From 1 to 6. */
  readonly step: number;
  /** The run that failed the check. It is recorded instead of the workload if it was a race. */
  readonly replay?: Replay | undefined;
}

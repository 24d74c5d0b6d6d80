/** What the worker sends. A program shares the worker with the runtime and could forge any of it. */
import * as v from 'valibot';
import {
  costsSchema,
  demoSchema,
  raceReportSchema,
  reportSchema,
  type CheckRequest,
  type Costs,
  type Demo,
  type DemoRequest,
  type RaceReport,
  type Report,
} from '#engine/checker/index.ts';
import type { ConsoleLine, ProgramFile, RunResult, RunSpec } from '#engine/runtime/index.ts';

/** What the worker can be asked to do, by the type of the message that answers it. */
export interface Tasks {
  readonly result: { readonly input: RunSpec; readonly output: RunResult };
  readonly report: { readonly input: CheckRequest; readonly output: Report };
  readonly costs: { readonly input: ProgramFile; readonly output: Costs };
  readonly demo: { readonly input: DemoRequest; readonly output: Demo };
  readonly race: { readonly input: ProgramFile; readonly output: RaceReport };
}

export type WorkerRequest = {
  [T in keyof Tasks]: { readonly type: T; readonly input: Tasks[T]['input'] };
}[keyof Tasks];

export type WorkerMessage =
  | { readonly type: 'line'; readonly line: ConsoleLine }
  | { readonly type: 'progress'; readonly at: number }
  | { [T in keyof Tasks]: { readonly type: T; readonly result: Tasks[T]['output'] } }[keyof Tasks]
  | { readonly type: 'failure'; readonly message: string };

/** Above the runtime's own limits, which an ordinary program reaches first. */
const MAX_MESSAGES = 20_000;
const MAX_CHARACTERS = 5_000_000;

const text = v.string();
const time = v.pipe(v.number(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER));
const line = v.object({ at: time, process: text, stream: v.picklist(['stdout', 'stderr']), text });
const error = v.object({ at: time, message: text, process: v.optional(text), line: v.optional(v.number()) });

const span = v.looseObject({
  state: v.picklist(['delayed', 'waiting', 'waiting-children', 'active', 'completed', 'failed']),
  from: time,
  to: v.optional(time),
  order: v.number(),
  process: text,
  dueAt: v.optional(v.number()),
  priority: v.optional(v.number()),
  outcome: v.optional(v.picklist(['completed', 'failed', 'stalled'])),
  error: v.optional(text),
  attempt: v.optional(v.number()),
  failure: v.optional(v.picklist(['unrecoverable', 'deferred'])),
});

const job = v.looseObject({
  queue: text,
  id: text,
  name: text,
  data: text,
  spans: v.pipe(v.array(span), v.nonEmpty()),
  removedAt: v.optional(time),
  parent: v.optional(v.object({ queue: text, id: text })),
  onFailure: v.optional(v.picklist(['fail-parent', 'continue-parent', 'ignore'])),
  maxAttempts: v.optional(v.number()),
  hasBackoff: v.optional(v.boolean()),
  delay: v.optional(v.number()),
  writes: v.array(v.number()),
});

const period = { queue: text, from: time, to: v.optional(v.number()) };

const workerState = v.object({
  queue: text,
  process: text,
  worker: v.number(),
  from: time,
  state: v.picklist(['not-started', 'running', 'asleep', 'rate-limited', 'paused', 'closed']),
  concurrency: v.optional(v.number()),
});

const record = v.looseObject({
  jobs: v.array(job),
  workers: v.array(v.looseObject({ process: text, queue: text, from: time })),
  holds: v.array(
    v.looseObject({ ...period, kind: v.picklist(['paused', 'rate-limited']), isManual: v.optional(v.boolean()) }),
  ),
  concurrencyLimits: v.optional(v.array(v.object({ ...period, limit: v.number() }))),
  busyPeriods: v.optional(v.array(v.object({ process: text, from: time, to: v.number() }))),
  workerStates: v.optional(v.array(workerState)),
  duplicates: v.optional(
    v.array(v.object({ queue: text, id: text, reason: v.picklist(['job-id', 'deduplication']), count: time })),
  ),
  writes: v.array(text),
  writesEndAt: v.optional(time),
  jobsEndAt: v.optional(time),
});

const result = v.looseObject({
  lines: v.pipe(v.array(line), v.maxLength(MAX_MESSAGES)),
  errors: v.pipe(v.array(error), v.maxLength(MAX_MESSAGES)),
  endedAt: time,
  processes: v.array(
    v.looseObject({ name: text, startedAt: time, endedAt: v.optional(time), exitCode: v.optional(v.number()) }),
  ),
  notices: v.optional(v.pipe(v.array(error), v.maxLength(MAX_MESSAGES))),
  injectedFaults: v.optional(
    v.array(v.object({ kind: v.picklist(['kill', 'start']), at: time, process: text, line: v.optional(v.number()) })),
  ),
  calls: v.optional(v.array(v.object({ process: v.optional(text), line: v.optional(v.number()) }))),
  record,
});

const schema = v.variant('type', [
  v.object({ type: v.literal('line'), line }),
  v.object({ type: v.literal('progress'), at: time }),
  v.object({ type: v.literal('result'), result }),
  v.object({ type: v.literal('report'), result: reportSchema }),
  v.object({ type: v.literal('costs'), result: costsSchema }),
  v.object({ type: v.literal('demo'), result: demoSchema }),
  v.object({ type: v.literal('race'), result: raceReportSchema }),
  v.object({ type: v.literal('failure'), message: text }),
]);

/** Returns a validator for the messages of one run. It replaces a malformed or excessive message with a failure. */
export function createMessageValidator(): (data: unknown) => WorkerMessage {
  let messages = 0;
  let characters = 0;
  return (data) => {
    if (!v.is(schema, data)) return { type: 'failure', message: 'The run sent output that the lab could not read.' };
    const message = data as WorkerMessage;
    messages += 1;
    // A result repeats the lines that came before it.
    characters = (message.type === 'result' ? 0 : characters) + countCharacters(message);
    if (messages > MAX_MESSAGES) return overLimit(MAX_MESSAGES, 'messages');
    return characters > MAX_CHARACTERS ? overLimit(MAX_CHARACTERS, 'characters') : message;
  };
}

function overLimit(limit: number, unit: string): WorkerMessage {
  return { type: 'failure', message: `The run reached the output limit of ${limit.toLocaleString('en')} ${unit}.` };
}

/** How much text a message adds to the console. */
function countCharacters(message: WorkerMessage): number {
  if (message.type === 'failure') return message.message.length;
  if (message.type !== 'line' && message.type !== 'result') return 0;
  const entries =
    message.type === 'line'
      ? [message.line]
      : [...message.result.lines, ...message.result.errors, ...(message.result.notices ?? [])];
  return entries
    .flatMap((entry) => Object.values(entry))
    .reduce<number>((sum, value) => sum + (typeof value === 'string' ? value.length : 0), 0);
}

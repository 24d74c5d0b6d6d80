/** A run as the page draws it. It crosses the sandbox's boundary, so it is plain data with a schema. */
import * as v from 'valibot';

const text = v.pipe(v.string(), v.maxLength(2000));
const listOf = <T extends v.GenericSchema>(item: T) => v.pipe(v.array(item), v.maxLength(200));
/** A 1-based line of the reader's file. */
const line = v.optional(v.pipe(v.number(), v.safeInteger()));

const key = v.object({
  name: text,
  type: text,
  size: v.number(),
  /** The first few, and any that hold a job of the failure. */
  members: listOf(v.object({ name: text, detail: text, score: v.optional(v.number()), job: v.optional(text) })),
});

export const keysSchema = listOf(key);

/** The keys that held the followed job before and after a command. Missing if they are the same. */
const move = v.optional(v.object({ before: listOf(text), after: listOf(text) }));

const command = v.object({ text, reply: text, line, move, isFaulty: v.boolean() });

const row = v.object({
  /** An exchange is a pair of arrows, a result is what a call returned, and a note spans the diagram. */
  kind: v.picklist(['exchange', 'result', 'stop', 'log', 'note', 'deadline']),
  actor: v.optional(text),
  label: text,
  reply: v.optional(text),
  /** The row in words. It may contain `code` in backticks. */
  sentence: text,
  line,
  /** The commands inside a script, a transaction or a whole call. */
  commands: listOf(command),
  /** Whether those commands are shown from the start. */
  isOpen: v.optional(v.boolean()),
  move,
  isFaulty: v.optional(v.boolean()),
  /** In ms since the start of the run. */
  at: v.number(),
  /** Redis after this row. */
  keys: keysSchema,
  keyCount: v.number(),
  /** The keys that hold the job that the picture follows. */
  places: listOf(text),
});

export const traceSchema = v.object({ job: v.optional(text), rows: v.pipe(listOf(row), v.nonEmpty()) });

export type Trace = v.InferOutput<typeof traceSchema>;
export type Row = v.InferOutput<typeof row>;
export type TracedKey = v.InferOutput<typeof key>;
export type TracedCommand = v.InferOutput<typeof command>;

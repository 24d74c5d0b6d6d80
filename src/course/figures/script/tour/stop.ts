import type { QueuePart } from '#engine/queue/index.ts';
import type { Reply } from '#engine/redis/index.ts';
import type { KeyView } from '#engine/replay/index.ts';

/** A key that a tour can draw. `hash` is the hash of the walkthrough's `job`. */
export type LaneName =
  | Extract<QueuePart, 'delayed' | 'wait' | 'prioritized' | 'active' | 'repeat' | 'marker' | 'pc'>
  | 'hash';

/** What the trace recorded at a stop. Explanations are built from it, so they stay true when the inputs change. */
export interface StopContext {
  /** The arguments of the latest command, after its key. */
  readonly args: readonly string[];
  readonly reply: Reply;
  /** The watched keys after that command. */
  readonly keys: KeyView;
  /** A Lua variable as source text; empty if it is out of scope. */
  readonly local: (name: string) => string;
}

/** A time at which a scheduler's run could be due, or several in a row that it has skipped. Times are in Unix ms. */
export interface RunSlot {
  readonly time: number;
  /** How many slots are skipped, starting with this one. */
  readonly skipped?: number;
}

/** An annotation on a script. A run that never reaches its anchor skips it. */
export interface StopDefinition {
  /** The first call of a command on a key, or the first executed line that contains some text. */
  readonly at: { readonly command: string; readonly key: QueuePart | 'hash' } | { readonly line: string };
  /** At most 30 characters. */
  readonly title: string;
  /** At most 125 characters. Backticks mark code. */
  readonly explain: (context: StopContext) => string;
  /** For a line that only calculates: the times to draw in the `delayed` lane from this stop on, in order. */
  readonly clock?: (context: StopContext) => { readonly now: number; readonly slots: readonly RunSlot[] };
}

export interface TourDefinition {
  /** Up to four watched keys, from top to bottom. */
  readonly lanes: readonly LaneName[];
  /** The fields to draw in the `hash` lane. */
  readonly hashFields?: readonly string[];
  /** Visited in the order the script reaches them. */
  readonly stops: readonly StopDefinition[];
}

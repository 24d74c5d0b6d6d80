import type { StopContext } from '#course/figures/script/tour/stop.ts';
import type { Walkthrough } from '#course/figures/script/walkthrough.ts';
import type { KeyView } from '#engine/replay/index.ts';
import type { Tone } from './markup.ts';

/** What the trace recorded at a line. A note takes all of its values from here. */
export interface NoteContext extends StopContext {
  /** The key of the latest command. */
  readonly key: string;
  /** The queue's keys before the script ran. */
  readonly initial: KeyView;
  /** The queue's keys after it ended. */
  readonly final: KeyView;
}

/** One statement of the script. */
export interface CardLine {
  /** Text that is on the statement's first line, and on no other line of its function. */
  readonly at: string;
  /** Whether to replace a long list of arguments with an ellipsis. */
  readonly isAbridged?: boolean;
  /** What happened when it first ran, written with the helpers in `markup.ts`. */
  readonly note?: (context: NoteContext) => string;
}

export interface CardExcerpt {
  /** Defaults to the script's own lines, outside any function. */
  readonly function?: string;
  readonly lines: readonly CardLine[];
}

/** One call of one of BullMQ's scripts, on the jobs of a lesson's figure. */
export interface CardDefinition extends Pick<Walkthrough, 'title' | 'file' | 'scripts' | 'setUp' | 'run'> {
  /** The function with which EchoMQ calls its own copy, if we know it. The build doesn't run EchoMQ. */
  readonly echomq?: string;
  /** In the order in which they run. */
  readonly excerpts: readonly CardExcerpt[];
  /** Pieces of Lua to colour like the values that they hold. */
  readonly tones?: Readonly<Record<string, Tone>>;
  /** Where EchoMQ gets a different result: a sentence that links to the explanation. */
  readonly difference?: string;
}

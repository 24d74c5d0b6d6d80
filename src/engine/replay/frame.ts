import type { Reply } from '#engine/redis/index.ts';
import type { KeyView } from './key-view.ts';

/** A command that was sent, in words, and what came back. */
export interface Exchange {
  readonly command: readonly string[];
  readonly reply: Reply;
}

/** What a reader is told of one action. */
export interface TranscriptEntry {
  /** What happened, in one sentence. */
  readonly sentence: string;
  /** The commands that the action showed, in the order sent. */
  readonly exchanges: readonly Exchange[];
}

/** Everything there is to draw at one instant. */
export interface Frame<State> extends TranscriptEntry {
  readonly state: State;
  /** The watched keys as they stand. */
  readonly keys: KeyView;
  /** Where the playhead is on the figure's time axis, if it has one, in the figure's own unit. */
  readonly time?: number | undefined;
}

/** A frame in the middle of an action. Its exchanges are the action's commands so far. */
export interface Moment<State> extends Frame<State> {
  /** How long it is shown at normal speed, in ms. */
  readonly ms: number;
  /** Labels compressed time, such as `59 min skipped`. */
  readonly skipped?: string | undefined;
  /** Why the action cannot be interrupted here, if it cannot. */
  readonly lock?: string | undefined;
}

import type { Action } from './action.ts';
import type { Substeps } from './stepping.ts';

/** A decoded link. A partly readable link has both a problem and the actions that could be read. */
export type Decoded =
  | { readonly log: readonly Action[]; readonly problem?: undefined }
  | { readonly log?: readonly Action[]; readonly problem: string };

/** The result of replaying a log. */
export interface Replayed<Shown> {
  readonly shown: Shown;
  /** Set if the replay ended early: how many actions ran, and why the rest did not. */
  readonly stopped?: { readonly at: number; readonly why: string } | undefined;
}

/** What a time machine needs to know about the figure or session it drives. */
export interface Replayable<Shown extends object> {
  /**
   * Replays a log from the start, ideally running only what is new since the last call. Calls never overlap.
   * A rejected promise means that nothing changed.
   */
  replay(log: readonly Action[]): Replayed<Shown> | Promise<Replayed<Shown>>;
  /** Describes the last `count` actions for screen readers. */
  describe(shown: Shown, count: number): string;
  /** Whether an action replaces the previous one of the same name, so that dragging does not grow the log. */
  isContinuous(action: Action, previous: Action): boolean;
  /** Marks the last action with how far it has played, before `next` follows it. Defaults to leaving it unchanged. */
  readonly markPause?: (last: Action, next?: Action) => Action;
  encode(log: readonly Action[]): string;
  decode(link: string): Decoded;
  /** Saves the current opening, which `decode` may change. @returns a function that restores it */
  readonly saveOpening?: () => () => void;
  /** How error messages refer to a link, such as `This link`. */
  readonly linkName: string;
  /** Defaults to one step per action. */
  readonly substeps?: Substeps<Shown> | undefined;
}

export type Arg = number | string;

/** Where the reader stopped an action that plays as a series of moments. */
export interface Pause {
  /** The index of the moment. */
  readonly moment: number;
  /** The playhead's time, if it had moved on from the moment's own. The next action starts from its whole part. */
  readonly time?: number | undefined;
}

/** One thing the reader did: an entry in the action log. */
export interface Action {
  readonly name: string;
  readonly args: readonly Arg[];
  /** The next action starts from here. If there is none, the figure opens paused here. */
  readonly pause?: Pause | undefined;
}

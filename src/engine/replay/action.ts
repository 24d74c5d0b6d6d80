export type Arg = number | string;

/** One thing the reader did: an entry in the action log. */
export interface Action {
  readonly name: string;
  readonly args: readonly Arg[];
}

/** A paragraph, which may contain `code` in backticks, or a block of code. */
export type Block = string | { readonly code: string };

/** The text of one step. `STEP_CHECKS` in the queue checker has its checks, in the same order. */
export interface Step {
  /** Identifies the step in saved progress, so it must not change. */
  readonly name: string;
  /** A word or two for the list of steps. */
  readonly label: string;
  readonly title: string;
  /** States everything that the step's checks demand. */
  readonly task: readonly Block[];
  /** What the reader needs to know and no lesson teaches. */
  readonly background?: { readonly title: string; readonly blocks: readonly Block[] };
  readonly lesson: { readonly title: string; readonly url: string };
  /** Each gives away more than the one before. */
  readonly hints: readonly string[];
  /** The whole file. It passes this step and fails the next. */
  readonly solution: string;
  readonly explanation: string;
}

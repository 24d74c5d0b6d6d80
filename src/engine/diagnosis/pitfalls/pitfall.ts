/** A surprising behaviour of Redis, which the playground and the inspector explain in the same words. */
export interface Pitfall {
  readonly id: string;
  /** What happened. Here and below, backticks mark code. */
  readonly title: string;
  readonly why: string;
  readonly fix: string;
  /** The path of the note that explains it. */
  readonly lesson: string;
}

/** One conclusion about the input. In its text, backticks mark code. */
export interface Diagnosis {
  /** The rule or message that produced it, such as `paused`. */
  readonly id: string;
  /** A `problem` is affecting jobs now, a `warning` may or could, and a `note` is no cause for alarm. */
  readonly severity: 'problem' | 'warning' | 'note' | 'healthy';
  /** One short sentence. */
  readonly title: string;
  /** What in the input supports it and what that means, as full sentences. */
  readonly evidence: readonly string[];
  /** Missing if there is nothing to do. */
  readonly fix?: string | undefined;
  /** The path of the section that explains it. */
  readonly lesson: string;
}

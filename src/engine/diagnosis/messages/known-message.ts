/** An error or warning that the inspector can explain. In its sentences, backticks mark code. */
export interface KnownMessage {
  /**
   * The wordings to look for. `…` matches a short run of any text, `#` a number, `'` any quotation mark or none, and a
   * leading `^` the start of a line or string. Case only matters for a code that could be an ordinary word or name.
   * A shared link contains the first pattern that matched, so the text of every released pattern must keep matching.
   */
  readonly patterns: readonly [string, ...string[]];
  readonly severity: 'problem' | 'warning' | 'note';
  /** Whether clients of other services report the same error. */
  readonly isGeneric?: boolean;
  readonly title: string;
  readonly cause: string;
  readonly fix: string;
  readonly lesson: string;
}

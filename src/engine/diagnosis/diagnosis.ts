/** One conclusion about the input. In its text, backticks mark code. */
export interface Diagnosis {
  /** The rule or message that produced it, such as `paused`. */
  readonly id: string;
  /**
   * A `problem` is harming jobs now, a `warning` may or could, and a `note` is no cause for alarm. A snapshot that
   * nothing explains is either `healthy` or `inconclusive`.
   */
  readonly severity: 'problem' | 'warning' | 'note' | 'inconclusive' | 'healthy';
  /** One short sentence. */
  readonly title: string;
  /** What the conclusion doesn’t cover, which is shown beside the title. */
  readonly caveat?: string;
  /** What in the input supports it and what that means, as full sentences. */
  readonly evidence: readonly string[];
  /** Missing if there is nothing to do. */
  readonly fix?: string | undefined;
  /** The path of the section that explains it, or undefined if the course has none. */
  readonly lesson: string | undefined;
  /** Marks a note as background, which neither explains a symptom nor keeps a queue from being healthy. */
  readonly isAside?: boolean;
  /** The first few jobs or schedulers that it concerns, as byte strings. */
  readonly jobIds?: readonly string[] | undefined;
}

const RANKS = { problem: 0, warning: 1, note: 2, inconclusive: 3, healthy: 4, aside: 5 } as const;

type Ranked = Pick<Diagnosis, 'severity' | 'isAside'>;

const rankOf = ({ severity, isAside }: Ranked): number => RANKS[isAside && severity === 'note' ? 'aside' : severity];

/** The one ranking, which puts the most important first. */
export const bySeverity = (a: Ranked, b: Ranked): number => rankOf(a) - rankOf(b);

export const isAtLeastAsSevere = (a: Ranked, b: Ranked): boolean => bySeverity(a, b) <= 0;

export const isAlarm = ({ severity }: Ranked): boolean => severity === 'problem' || severity === 'warning';

export const isBackground = (diagnosis: Ranked): boolean => !!diagnosis.isAside && !isAlarm(diagnosis);

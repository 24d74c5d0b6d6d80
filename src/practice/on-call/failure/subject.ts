import { expectNone, type Finding } from '#practice/exercises/exercise.ts';

/** What went wrong, in terms that identify its jobs and requests whatever ids the reader's code chose. */
export interface Subject {
  /** A job's id or a value in its data, such as an order number. Without it, the jobs are those due around `at`. */
  readonly name?: string | number;
  /** When it went wrong, in Unix ms. Defaults to when its last job ended. */
  readonly at?: number;
  /** The `action` of requests that affect it without naming it. */
  readonly action?: string;
}

export interface IncidentFinding extends Finding {
  readonly subject?: Subject;
}

/** Like `expectNone`, but a failure also quotes its rule and has the first offender as its subject. */
export function expectNoJobs<T>(
  rule: string,
  offenders: readonly T[],
  success: string,
  describe: (first: T, count: number) => string,
  identify: (first: T) => Subject,
): IncidentFinding {
  const finding = expectNone(offenders, success, describe);
  return finding.passed ? finding : { ...finding, rules: [rule], subject: identify(offenders[0]!) };
}

/** Whether some JSON, which may have been cut short, has this value in one of its fields. */
export function hasValue(json: string, value: string | number | undefined): boolean {
  return value !== undefined && [',', '}'].some((end) => json.includes(`:${JSON.stringify(value)}${end}`));
}

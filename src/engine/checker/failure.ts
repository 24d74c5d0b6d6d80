import type { RuleName } from './queue/rules.ts';

export interface FailureDetails {
  /** What the picture shows, or what to look for. */
  readonly explanation?: string | undefined;
  /** The rules that were broken, if the code did not simply throw or hang. */
  readonly rules?: readonly RuleName[];
  /** The 1-based line of the reader's file, where one is known to be at fault. */
  readonly line?: number | undefined;
  /** The ids of the jobs involved. The picture follows the first. */
  readonly jobs?: readonly string[];
  /** Set when the first job never came: when it should have, in ms since the start of the trial. */
  readonly deadline?: number;
}

/** Ends a trial because the reader's code did something wrong. Texts may contain `code` in backticks. */
export class Failure extends Error {
  readonly details: FailureDetails;

  constructor(message: string, details: FailureDetails = {}) {
    super(message);
    this.details = details;
  }
}

import type { Diagnosis } from '../diagnosis.ts';
import type { Job } from '../facts/types.ts';

/** What a rule concludes. Evidence that doesn’t apply is `false`. */
export interface Finding extends Omit<Diagnosis, 'id' | 'evidence' | 'jobIds'> {
  /** Defaults to the id of the rule. */
  readonly id?: string;
  readonly evidence: readonly (string | false)[];
  /** The jobs or schedulers to mark in the drawing and in listings. */
  readonly jobs?: readonly Job[];
  /** Replaces the value of the first vital sign that the rule concerns. */
  readonly value?: string;
  /** Replaces the rule’s list of consequences. */
  readonly explains?: readonly string[];
}

export type NamedFinding = Finding & { readonly id: string };

const MAX_JOB_IDS = 50;

export function toDiagnosis(finding: NamedFinding): Diagnosis {
  const { id, severity, title, fix, lesson, isAside = false, jobs } = finding;
  const evidence = finding.evidence.filter((sentence) => sentence !== false);
  return {
    id,
    severity,
    title,
    evidence,
    fix,
    lesson,
    isAside,
    jobIds: jobs?.slice(0, MAX_JOB_IDS).map((job) => job.id),
  };
}

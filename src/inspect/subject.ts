import type { PasteClock } from './model/collect-keys.ts';
import type { Snapshot } from './snapshot/schema.ts';
import type { Diagnosis } from './diagnosis.ts';

/** The conclusions about one queue, one unrelated key, or the rest of the paste. */
export interface Subject {
  readonly kind: 'bullmq' | 'other';
  /** The arguments for a snapshot, as text. Present if the paste names a BullMQ queue. */
  readonly queue?: { readonly name: string; readonly prefix: string } | undefined;
  /** Present if the conclusions come from a snapshot. */
  readonly snapshot?: Snapshot;
  /** Another queue system, such as Sidekiq. */
  readonly system?: string | undefined;
  /** Most important first. Only a snapshot can be `healthy`, because other pastes show part of a queue. */
  readonly diagnoses: readonly Diagnosis[];
  readonly notRuledOut: readonly Possibility[];
  /** Shell commands that correct a mistake or read another system’s keys. */
  readonly commands: readonly { readonly line: string; readonly purpose: string }[];
}

/** Something that the paste neither shows nor rules out. */
export interface Possibility {
  readonly id: string;
  /** A full sentence, in which backticks mark code. */
  readonly text: string;
  readonly lesson: string;
}

export interface PasteContext {
  /** The paste’s own clock, or else the time when it was pasted, in Unix ms. */
  readonly now: number;
  readonly clock: PasteClock | undefined;
  readonly connection: readonly string[] | undefined;
}

/** The most queues, keys, jobs or numbers of each kind that are diagnosed. */
export const MAX_DIAGNOSED = 20;

const SEVERITIES: readonly Diagnosis['severity'][] = ['problem', 'warning', 'note', 'healthy'];

export const bySeverity = (a: Diagnosis, b: Diagnosis): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);

export function generalSubject(diagnoses: readonly Diagnosis[], commands: Subject['commands'] = []): Subject {
  return { kind: 'other', diagnoses, notRuledOut: [], commands };
}

/** Drops subjects without a diagnosis, and puts the most severe first. */
export function rankSubjects(subjects: readonly Subject[]): Subject[] {
  return subjects
    .filter(({ diagnoses }) => diagnoses.length > 0)
    .toSorted((a, b) => bySeverity(a.diagnoses[0]!, b.diagnoses[0]!));
}

import type { Vital } from './vitals.ts';
import type { Snapshot } from '../snapshot/schema.ts';
import { bySeverity, type Diagnosis } from '../diagnosis.ts';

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
  readonly vitals?: readonly Vital[] | undefined;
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

/** The most queues, keys, jobs or numbers of each kind that are diagnosed. */
export const MAX_DIAGNOSED = 20;

export function generalSubject(diagnoses: readonly Diagnosis[], commands: Subject['commands'] = []): Subject {
  return { kind: 'other', diagnoses, notRuledOut: [], commands };
}

/** Drops subjects without a diagnosis, and puts the most important first. A snapshot outranks notes on other input. */
export function rankSubjects(subjects: readonly Subject[]): Subject[] {
  const leadOf = ({ diagnoses, snapshot }: Subject): Diagnosis => ({ ...diagnoses[0]!, isAside: !snapshot });
  return subjects.filter(({ diagnoses }) => diagnoses.length > 0).toSorted((a, b) => bySeverity(leadOf(a), leadOf(b)));
}

import type { Diagnosis } from '../diagnosis.ts';
import type { KeyListing } from '../facts/model/key-listing.ts';
import type { Job } from '../facts/types.ts';

/** What a rule concludes, before it is merged and ranked. */
export interface Finding extends Omit<Diagnosis, 'id' | 'evidence' | 'jobIds'> {
  /** Defaults to the id of the rule. */
  readonly id?: string;
  /** A sentence that doesn’t apply is `false`. */
  readonly evidence?: readonly (string | false)[];
  /** The jobs or schedulers to mark in the drawing and in listings. */
  readonly jobs?: readonly Job[];
  /** The key that holds those jobs, if it is outside BullMQ. */
  readonly key?: KeyListing;
  /** Replaces the value of the first vital sign that the rule concerns. */
  readonly value?: string;
  /** Replaces the rule’s list of consequences. */
  readonly explains?: readonly string[];
  /** Consequences that it certainly causes. If one is a warning, this note becomes a warning and hides it. */
  readonly supersedes?: readonly string[];
  /** A command that corrects a mistake or reads another system’s key, as byte strings. */
  readonly command?: { readonly words: readonly string[]; readonly purpose: string } | undefined;
}

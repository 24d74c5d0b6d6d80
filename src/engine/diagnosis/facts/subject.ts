/** What the rules are given about each subject of the input. */
import type { Paste } from '../parse/index.ts';
import type { FoundMessages } from '../parse/messages.ts';
import type { Snapshot } from '../snapshot/schema.ts';
import type { KeyListing } from './model/key-listing.ts';
import type { PasteModel } from './model/paste-model.ts';
import type { PastedQueue } from './model/pasted-queue.ts';
import type { NextJob } from './next-job.ts';
import type { Facts } from './types.ts';

/** The most queues, keys, jobs or numbers of each kind that are diagnosed. */
export const MAX_DIAGNOSED = 20;

/** One queue, the keys of one other system, or a topic. */
export interface SubjectFacts {
  readonly kind: 'bullmq' | 'other';
  /** The arguments for a snapshot, as text. Present if the paste names a BullMQ queue. */
  readonly queue?: { readonly name: string; readonly prefix: string } | undefined;
  readonly snapshot?: Snapshot;
  /** Another queue system, such as Sidekiq. */
  readonly system?: string | undefined;
  /**
   * Its snapshot, if it has one, and then what was pasted. They were read at different moments, so mixing their fields
   * could describe a state that the queue was never in.
   */
  readonly sources: readonly Source[];
}

/** A part of the paste that belongs to no one queue. `messages` includes the server’s details. */
export type Topic = 'prefixes' | 'fragments' | 'numbers' | 'commands' | 'messages';

export interface Source extends Facts {
  /** The replies behind `queue`, unless that comes from a snapshot. */
  readonly pasted?: QueueReplies;
  /** All of one other system’s keys, or keys that belong to no known system. */
  readonly otherKeys?: readonly KeyListing[];
  readonly topic?: Topic;
  /** Present with `otherKeys` or `topic`. */
  readonly paste?: PasteFacts;
}

export interface QueueReplies {
  readonly queue: PastedQueue;
  readonly next: NextJob;
  /** In Unix ms. */
  readonly now: number;
}

/** Everything in the input except its snapshots. */
export interface PasteFacts extends Paste, FoundMessages, PasteModel {
  /** The time that due times are compared with, in Unix ms. */
  readonly now: number;
}

/** What a rule is, and the adapters that give a check the facts that it needs. */
import { isObserved } from '../facts/jobs.ts';
import type { KeyListing } from '../facts/model/key-listing.ts';
import type { PasteFacts, QueueReplies, Source, Topic } from '../facts/subject.ts';
import type { Facts, ObservedQueue, QueueFacts } from '../facts/types.ts';
import type { Finding } from './finding.ts';

export type Sign = 'writes' | 'workers' | 'waits' | 'success' | 'throughput' | 'dueTimes';

type Result = Finding | readonly Finding[] | undefined;
type Check = (source: Source) => Result;

export interface Rule {
  /** The id of its findings, unless they have their own. */
  readonly id: string;
  readonly check: Check;
  /** The vital signs that it makes worrying, or unknown if it is only a note. */
  readonly signs?: readonly Sign[];
  /** Later findings that would only be its consequences. They still appear if they are more severe. */
  readonly explains?: readonly string[];
  /** The queue’s other facts can’t be trusted if this rule applies. */
  readonly isFinal?: boolean;
  /** It describes each job, key or reply separately, so its findings don’t merge even if they share an id. */
  readonly isDescription?: boolean;
}

/** For a check that works on both a snapshot and replies. */
export function ofQueue(check: (queue: QueueFacts) => Result): Check {
  return ({ queue }) => queue && check(queue);
}

/** For a check that needs to know what the queue has been doing, which only a snapshot shows. */
export function ofActivity(check: (queue: ObservedQueue, server: Facts['server']) => Result): Check {
  return ({ queue, server }) => (isObserved(queue) ? check(queue, server) : undefined);
}

export function ofServer(...checks: ((server: Facts['server'], queue?: QueueFacts) => Result)[]): Check {
  return ({ queue, server }) => checks.flatMap((check) => check(server, queue) ?? []);
}

export function ofReplies(check: (replies: QueueReplies) => Result): Check {
  return ({ pasted }) => pasted && check(pasted);
}

export function ofOtherKeys(check: (keys: readonly KeyListing[], paste: PasteFacts) => Result): Check {
  return ({ otherKeys, paste }) => otherKeys && paste && check(otherKeys, paste);
}

export function ofTopic(wanted: Topic, check: (paste: PasteFacts) => Result): Check {
  return ({ topic, paste }) => (topic === wanted && paste ? check(paste) : undefined);
}

import { meaningInQueue, scoreMeaning, type ScoreMeaning } from '#engine/queue/index.ts';
import { findLayout, type ListLayout, type SetLayout, type SystemName } from './other-layouts.ts';
import type { PastedKey } from './pasted-key.ts';
import type { PastedQueue } from './pasted-queue.ts';

export interface Element {
  readonly member: string;
  readonly score: number | undefined;
}

/** A key’s elements and what they mean. */
export interface KeyListing {
  /** Empty, or under `UNNAMED_PREFIX`, if the elements were pasted without a command. */
  readonly name: string;
  readonly source: PastedKey;
  /** In Redis’s order: left to right, or lowest score first. */
  readonly elements: readonly Element[];
  /** Undefined if there are no scores. */
  readonly meaning: ScoreMeaning | undefined;
  /** The BullMQ queue that owns the key, and the key’s suffix. */
  readonly queue: PastedQueue | undefined;
  readonly part: string | undefined;
  /** The other queue system that owns the key, and how it uses the key. */
  readonly system: SystemName | undefined;
  readonly set?: SetLayout | undefined;
  readonly list?: ListLayout | undefined;
}

export function listKey(source: PastedKey, queue: PastedQueue | undefined, system: SystemName | undefined): KeyListing {
  const { name, entries, ids } = source;
  const layout = system && findLayout(system, name);
  const hasScores = entries.length > 0;
  return {
    name,
    source,
    elements: hasScores ? entries : ids.map((member) => ({ member, score: undefined })),
    meaning: hasScores ? ((queue && meaningInQueue(name)) ?? scoreMeaning(name, entries)) : undefined,
    queue,
    part: queue && name.slice(queue.keyPrefix.length),
    system,
    set: layout?.set,
    list: hasScores ? undefined : layout?.list,
  };
}

const popsFromRight = ({ part, list }: KeyListing): boolean =>
  part === 'wait' || part === 'paused' || list?.end === 'right';

/**
 * An element’s 1-based position in its key’s run order, or its rank in a set that is not a queue.
 * Undefined if the key has no such order, or the paste omits elements that may be ahead.
 */
export function positionAt(key: KeyListing, index: number): number | undefined {
  const { source, elements, part, list, set } = key;
  const { member, score } = elements[index]!;
  if (popsFromRight(key)) {
    // BullMQ 4 keeps a marker in the list, which is not a job.
    const markers = part && source.last?.startsWith('0:') ? 1 : 0;
    return source.last === elements.at(-1)!.member ? elements.length - index - markers || undefined : undefined;
  }
  const runsInOrder =
    part === 'delayed' || part === 'prioritized' || set?.overdueFix !== undefined || list?.end === 'left';
  if (source.reverseRanks && !runsInOrder) {
    const rank = source.reverseRanks.get(member);
    return rank === undefined ? undefined : rank + 1;
  }
  const isKnown =
    score === undefined ? runsInOrder && source.first === elements[0]!.member : score <= source.completeUpTo;
  return isKnown ? index + 1 : undefined;
}

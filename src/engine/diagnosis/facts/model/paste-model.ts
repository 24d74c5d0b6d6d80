import type { PackedSet } from '#engine/queue/index.ts';
import type { Paste } from '../../parse/index.ts';
import { collectKeys, type PasteClock } from './collect-keys.ts';
import { findPrefix, findQueues } from './find-queues.ts';
import { listKey, type KeyListing } from './key-listing.ts';
import { identifySystems, isHomeMadeSet } from './other-systems.ts';
import type { PastedKey } from './pasted-key.ts';
import { UNNAMED_PREFIX, type PastedQueue } from './pasted-queue.ts';
import { numberOf } from './reply-content.ts';
import { refersTo } from './unnamed-replies.ts';

/** The state of Redis, as far as a paste shows it. */
export interface PasteModel {
  readonly queues: readonly PastedQueue[];
  /** Every key that the paste mentions. */
  readonly keys: readonly PastedKey[];
  /** The keys with known elements or a known size, and those of other queue systems. */
  readonly listings: readonly KeyListing[];
  /** Numbers pasted without a command. */
  readonly numbers: readonly number[];
  readonly clock: PasteClock | undefined;
}

/** @param readAs how to read scores pasted without a command; guessed by default */
export function buildModel(paste: Paste, readAs?: PackedSet): PasteModel {
  const model = assemble(paste, readAs, UNNAMED_PREFIX);
  const named = model.queues.filter(({ keyPrefix }) => keyPrefix !== UNNAMED_PREFIX);
  // Counts and jobs printed by a program belong to the only queue that the paste names.
  if (named.length === 1 && model.queues.length === 2) return assemble(paste, readAs, named[0]!.keyPrefix);
  if (named.length !== 2 || !paste.replies.some(({ command }) => command)) return model;
  // A program prints a queue’s name without its prefix, so `bull` is a guess that the keys can correct.
  const keyed = named.find(
    ({ keyPrefix }, at) => named[1 - at]!.prefix === 'bull' && refersTo(named[1 - at]!.name, keyPrefix),
  );
  const merged = keyed && assemble(paste, readAs, keyed.keyPrefix);
  return merged?.queues.length === 1 ? merged : model;
}

function assemble(paste: Paste, readAs: PackedSet | undefined, defaultPrefix: string): PasteModel {
  const { keys, clock } = collectKeys(paste, readAs, defaultPrefix);
  const systems = identifySystems(keys);
  const names = new Set(keys.map(({ name }) => name));
  const isForeign = (key: PastedKey): boolean => systems.has(key) || isHomeMadeSet(key, names);
  const queues = findQueues(keys.filter((key) => !isForeign(key)));
  const byPrefix = new Map(queues.map((queue) => [queue.keyPrefix, queue]));
  const listings = keys
    .filter((key) => key.entries.length > 0 || key.ids.length > 0 || key.size !== undefined || systems.has(key))
    .map((key) =>
      listKey(key, isForeign(key) ? undefined : byPrefix.get(findPrefix(key.name, byPrefix) ?? ''), systems.get(key)),
    );
  const numbers = paste.replies.flatMap(({ command, content }) => (command ? [] : (numberOf(content) ?? [])));
  return { queues, keys, listings, numbers: [...new Set(numbers)], clock };
}

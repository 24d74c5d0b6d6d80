import type { ScoredMember } from '#engine/redis/index.ts';
import { inSetOrder } from './set-order.ts';

/** Shared empty values, because one KEYS reply can name 100,000 keys. */
const NO_ENTRIES: readonly ScoredMember[] = [];
const NO_FIELDS: ReadonlyMap<string, string | null> = new Map();

/** What a paste shows of one key. Throughout, `undefined` means unknown and `null` means known to be absent. */
export class PastedKey {
  readonly name: string;
  /** Every member of the sorted set up to this score is known. */
  completeUpTo = -Infinity;
  /** The left and right ends of a list, or the lowest and highest members of a sorted set. */
  first: string | null | undefined;
  last: string | null | undefined;
  size: number | undefined;
  /** The first change of size that may really be a switch to another queue’s counts. */
  doubtfulChange: readonly [from: number, to: number] | undefined;
  /** The largest backlog with no active job, among the sets of counts that included this key. */
  largestStuckBacklog = 0;
  /** The value of a string, or the id of a stream’s latest entry. */
  value: string | null | undefined;
  /** In ms; Infinity if the key never expires. */
  timeToLive: number | undefined;
  /** The index of the last reply about this key, and of the last one that listed its elements. */
  readAt = -1;
  listedAt = -1;
  /** Set if the last range was reversed: the members’ 0-based ranks from the top, where the range reveals them. */
  reverseRanks: ReadonlyMap<string, number> | undefined;
  #ids: string[] = [];
  #idSet: ReadonlySet<string> | undefined;
  /** Left pushes, buffered in arrival order so that each takes constant time. */
  #leftPushes: string[] = [];
  #positions: Map<string, number | null> | undefined;
  // Maps are allocated lazily, because MONITOR output can touch 100,000 keys.
  #scored: Map<string, ScoredMember> | undefined;
  #fields: ReadonlyMap<string, string | null> | undefined;
  /** A writable copy of `#fields`, made when a second reply adds to the hash. */
  #mergedFields: Map<string, string | null> | undefined;
  #entries: readonly ScoredMember[] | undefined;
  #exists: boolean | undefined;
  #hasAllFields = false;
  #isSizeCommandless = false;

  constructor(name: string) {
    this.name = name;
  }

  get exists(): boolean | undefined {
    return this.#exists;
  }

  /** The members with known scores, in sorted-set order. */
  get entries(): readonly ScoredMember[] {
    if (!this.#scored) return NO_ENTRIES;
    this.#entries ??= inSetOrder([...this.#scored.values()]);
    return this.#entries;
  }

  /** The elements listed without scores, in the key’s own order. */
  get ids(): readonly string[] {
    if (this.#leftPushes.length > 0) this.#ids = [...this.#leftPushes.toReversed(), ...this.#ids];
    this.#leftPushes = [];
    return this.#ids;
  }

  set ids(ids: readonly string[]) {
    for (const id of ids) this.#forgetAbsence(id);
    this.#ids = [...ids];
    this.#idSet = undefined;
    this.#leftPushes = [];
  }

  /** The last of {@link ids}, in constant time. */
  get lastId(): string | undefined {
    return this.#ids.at(-1) ?? this.#leftPushes[0];
  }

  get #ends(): readonly [first: string | undefined, last: string | undefined] {
    return [this.#leftPushes.at(-1) ?? this.#ids[0], this.lastId];
  }

  get fields(): ReadonlyMap<string, string | null> {
    return this.#fields ?? NO_FIELDS;
  }

  field(name: string): string | null | undefined {
    const value = this.#fields?.get(name);
    return value === undefined && this.#hasAllFields ? null : value;
  }

  /** The lowest member of a sorted set, or null if the set is empty. */
  get head(): ScoredMember | null | undefined {
    const [first] = this.entries;
    if (first && first.score <= this.completeUpTo) return first;
    return !first && this.completeUpTo === Infinity ? null : undefined;
  }

  score(member: string): number | undefined {
    return this.#scored?.get(member)?.score;
  }

  /** Whether the paste shows this element in the key. */
  has(member: string): boolean {
    const index = this.#positions?.get(member);
    if (index !== undefined) return index !== null;
    return this.#scored?.has(member) || (this.#idSet ??= new Set(this.ids)).has(member);
  }

  /** The results of rank lookups. NaN means that the element is present but its index has changed. */
  get positions(): ReadonlyMap<string, number | null> {
    return this.#positions ?? new Map();
  }

  /** Records an element’s index (negative counts from the end), or null if it is not in the key. */
  recordPosition(member: string, index: number | null): void {
    (this.#positions ??= new Map()).set(member, index);
    if (index === null) return;
    this.markPresent();
    if (index === 0) this.first = member;
    if (index === -1 || index + 1 === this.size) this.last = member;
  }

  push(id: string, end: 'left' | 'right'): void {
    this.#idSet = undefined;
    this.#positions?.delete(id);
    const isOnly = this.size === 0;
    if (isOnly || end === 'left') this.first = id;
    if (isOnly || end === 'right') this.last = id;
    if (this.size !== undefined) this.size += 1;
    this.#exists = true;
    (end === 'left' ? this.#leftPushes : this.#ids).push(id);
    if (end === 'left') this.#invalidatePositions();
  }

  /** Removes elements. In a list, only the last occurrence of each is removed. */
  remove(ids: readonly string[]): void {
    this.#idSet = undefined;
    const [first, last] = this.#ends;
    const isComplete = this.size === this.#leftPushes.length + this.#ids.length;
    for (const id of ids) {
      this.#scored?.delete(id);
      this.#positions?.delete(id);
      // Fast path: workers pop from the right.
      const known = this.#ids.at(-1) === id ? this.#ids : this.ids;
      const at = known.lastIndexOf(id);
      if (at !== -1) this.#ids.splice(at, 1);
    }
    // If an end was removed, its neighbour replaces it.
    const endAfter = (end: PastedKey['first'], before: string | undefined, now: string | undefined): typeof end => {
      if (end === before) return now;
      return typeof end === 'string' && ids.includes(end) ? undefined : end;
    };
    const [firstNow, lastNow] = this.#ends;
    this.first = endAfter(this.first, first, firstNow);
    this.last = endAfter(this.last, last, lastNow);
    this.#invalidatePositions();
    this.#entries = undefined;
    this.size = undefined;
    if (isComplete) this.recordSize(this.#leftPushes.length + this.#ids.length);
    // The key may or may not have other elements.
    else if (lastNow === undefined && !this.#scored?.size) this.#exists = undefined;
  }

  #forgetAbsence(member: string): void {
    if (this.#positions?.get(member) === null) this.#positions.delete(member);
  }

  #invalidatePositions(): void {
    for (const [member, index] of this.#positions ?? []) if (index !== null) this.#positions!.set(member, Number.NaN);
  }

  /** @param isCommandless whether the size was pasted without a command, so that it may belong to another queue */
  recordSize(size: number, isCommandless = false): void {
    const isDoubtful = isCommandless || (this.#isSizeCommandless && (size === 0 || this.largestStuckBacklog > 0));
    if (isDoubtful && this.size !== undefined && this.size !== size) this.doubtfulChange ??= [this.size, size];
    this.#isSizeCommandless = isCommandless;
    if (size < (this.size ?? 0)) {
      // Elements have been taken since the key was listed, so its ends are no longer known.
      this.first = this.last = undefined;
      this.completeUpTo = -Infinity;
    }
    this.markExists(size !== 0);
    this.size = size;
  }

  markExists(exists: boolean): void {
    if (exists) this.markPresent();
    else this.markMissing();
  }

  markPresent(): void {
    if (this.#exists === false) {
      // The key has been created since it was last read, so its contents are unknown.
      this.completeUpTo = -Infinity;
      this.first = this.last = this.size = this.value = undefined;
      this.#hasAllFields = false;
    }
    this.#exists = true;
  }

  markMissing(): void {
    this.#exists = false;
    this.completeUpTo = Infinity;
    this.first = null;
    this.last = null;
    this.size = 0;
    this.value = null;
    this.timeToLive = undefined;
    this.ids = [];
    this.#scored = undefined;
    this.#positions = undefined;
    this.#entries = undefined;
    this.#fields = undefined;
    this.#mergedFields = undefined;
    this.#hasAllFields = true;
  }

  /** Records scores. If the reply lists every member up to some score, pass that score as `completeUpTo`. */
  recordScores(entries: readonly ScoredMember[], completeUpTo = -Infinity): void {
    if (entries.length > 0) this.markPresent();
    else if (completeUpTo === Infinity) {
      this.markMissing();
      return;
    }
    // A newer reply replaces whatever was known about its range.
    const scored = (this.#scored ??= new Map());
    if (completeUpTo > -Infinity)
      for (const { member, score } of scored.values()) if (score <= completeUpTo) scored.delete(member);
    for (const entry of entries) {
      scored.set(entry.member, entry);
      this.#forgetAbsence(entry.member);
    }
    this.completeUpTo = Math.max(this.completeUpTo, completeUpTo);
    this.#entries = undefined;
  }

  /** Records hash fields, with null for a missing field. A complete reply replaces all earlier ones. */
  recordFields(fields: Iterable<readonly [name: string, value: string | null]>, isComplete = false): void {
    if (isComplete) this.#fields = this.#mergedFields = undefined;
    if (!this.#fields && fields instanceof Map) this.#fields = fields;
    else {
      this.#mergedFields ??= new Map(this.#fields);
      for (const [name, value] of fields) this.#mergedFields.set(name, value);
      this.#fields = this.#mergedFields;
    }
    for (const [, value] of fields) if (value !== null) this.#exists = true;
    this.#hasAllFields ||= isComplete;
  }
}

import { toText, type Keyspace } from '#engine/redis/index.ts';
import type { Duplicate, Mutable } from './run-record.ts';
import { fieldOf, splitKey, type Write } from './write.ts';

/** Counts the adds that BullMQ ignored because the job already existed. */
export class DuplicateTracker {
  readonly duplicates: Duplicate[] = [];
  readonly #db: Keyspace;
  readonly #byJob = new Map<string, Mutable<Duplicate>>();

  constructor(db: Keyspace) {
    this.#db = db;
  }

  /** @param name the command's name in upper case */
  observe(name: string, { words }: Write): void {
    if (name !== 'XADD') return;
    const from = words.indexOf('*') + 1;
    const event = fieldOf(words, from, 'event');
    if (event !== 'duplicated' && event !== 'deduplicated') return;
    const [queue, suffix] = splitKey(words[1]!);
    const id = fieldOf(words, from, 'jobId') ?? '';
    // A scheduler reports its next job as a duplicate whenever the current one is retried.
    if (suffix !== 'events' || id.startsWith('repeat:')) return;
    if (event === 'deduplicated' && this.#isKept(queue, id, fieldOf(words, from, 'deduplicationId'))) return;

    const reason = event === 'duplicated' ? 'job-id' : 'deduplication';
    const key = `${reason}\n${queue}:${id}`;
    let duplicate = this.#byJob.get(key);
    if (!duplicate) {
      duplicate = { queue: toText(queue), id: toText(id), reason, count: 0 };
      this.#byJob.set(key, duplicate);
      this.duplicates.push(duplicate);
    }
    duplicate.count += 1;
  }

  /** With `replace` the new job takes the old one's place, and with `keepLastIfActive` it is stored for later. */
  #isKept(queue: string, id: string, deduplicationId = ''): boolean {
    const isStored = this.#db.get(`${queue}:dn:${deduplicationId}`) !== undefined;
    return isStored || this.#db.get(`${queue}:de:${deduplicationId}`) !== id;
  }
}

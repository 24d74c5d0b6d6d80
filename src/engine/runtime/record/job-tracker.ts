import { fireTime, unpackPrioritized } from '#engine/queue/index.ts';
import { List, pairs, SortedSet, toText, type Keyspace, type Reply } from '#engine/redis/index.ts';
import { countAttempt, createJob, endAttempt, readFailure, readParent, type JobDraft } from './job-fields.ts';
import type { JobRecord, JobState, Mutable, Span } from './run-record.ts';
import { fieldOf, splitKey, type Write } from './write.ts';

/** The state of the jobs in each of a queue's keys, in the order that a job passes through them. */
export const STATE_KEYS: ReadonlyMap<string, JobState> = new Map([
  ['waiting-children', 'waiting-children'],
  ['delayed', 'delayed'],
  ['wait', 'waiting'],
  ['prioritized', 'waiting'],
  ['active', 'active'],
  ['completed', 'completed'],
  ['failed', 'failed'],
]);

interface Tracked {
  readonly record: JobDraft;
  /** The list or sorted set that holds the job. */
  location?: { readonly key: string; readonly id: string } | undefined;
  isHashDeleted?: boolean;
  deferredFailure?: string | undefined;
}

/** Follows BullMQ jobs from key to key. It watches the keys rather than the events, so manual edits show up too. */
export class JobTracker {
  readonly jobs: JobRecord[] = [];
  spanCount = 0;
  readonly #db: Keyspace;
  readonly #startTime: number;
  readonly #byHash = new Map<string, Tracked>();
  readonly #byLocation = new Map<string, Map<string, Tracked>>();
  /** Keys that may have lost members which the command did not name. */
  readonly #trimmed = new Set<string>();
  /** Jobs whose hash is deleted and that may now be gone entirely. */
  readonly #leaving = new Set<Tracked>();
  /** The job that the current script has moved to the completed or failed set. */
  #finishing: JobDraft | undefined;
  #current = { at: 0, process: '', index: undefined as number | undefined };

  constructor(db: Keyspace, startTime: number) {
    this.#db = db;
    this.#startTime = startTime;
  }

  /**
   * @param name the command's name in upper case
   * @param index its position in the record's writes, if it is there
   */
  observe(name: string, { at, process, words }: Write, reply: Reply, index: number | undefined): void {
    this.#current = { at, process, index };
    const key = words[1] ?? '';
    switch (name) {
      case 'HSET':
      case 'HMSET':
        this.#setFields(key, words);
        break;
      case 'HINCRBY':
        if (words[2] === 'atm' && this.#byHash.has(key)) countAttempt(this.#byHash.get(key)!.record, Number(reply));
        break;
      case 'LPUSH':
      case 'RPUSH':
        for (const id of words.slice(2)) this.#enter(key, id);
        break;
      case 'ZADD':
      case 'ZINCRBY':
        for (const [, id] of pairs(words.slice(words.findIndex((word, i) => i > 1 && /\d|inf/i.test(word))))) {
          this.#enter(key, id);
        }
        break;
      case 'RPOPLPUSH':
      case 'LMOVE':
        this.#leave(key, String(reply));
        this.#enter(words[2]!, String(reply));
        break;
      case 'LREM':
      case 'ZREM':
        for (const id of words.slice(name === 'LREM' ? 3 : 2)) this.#leave(key, id);
        this.#trimmed.add(key);
        break;
      case 'ZPOPMIN':
        for (const [id] of pairs(reply)) this.#leave(key, id);
        break;
      case 'XADD':
        this.#readEvent(key, words);
        break;
      case 'DEL':
      case 'UNLINK':
        for (const deleted of words.slice(1)) this.#delete(deleted);
        break;
      case 'FLUSHALL':
      case 'FLUSHDB':
        for (const deleted of [...this.#byHash.keys(), ...this.#byLocation.keys()]) this.#delete(deleted);
        break;
      default:
        this.#trimmed.add(key);
    }
    this.#attribute(this.#byHash.get(key) ?? this.#byHash.get(splitKey(key)[0]));
  }

  /** Call after each whole command or script: part-way through a script, a job can be in no key at all. */
  settle(): void {
    const finishing = this.#finishing;
    this.#finishing = undefined;
    if (this.#trimmed.size + this.#leaving.size === 0) return;
    this.#current.index = undefined;
    // Checking the deleted jobs first saves scanning the completed set each time it is trimmed.
    for (const { location } of this.#leaving) {
      if (!location) continue;
      const value = this.#db.get(location.key);
      const isGone = !value || (value instanceof SortedSet && value.score(location.id) === undefined);
      if (isGone) this.#leave(location.key, location.id);
    }
    for (const key of this.#trimmed) this.#dropMissing(key);
    for (const { location, record } of this.#leaving) {
      if (location) continue;
      record.removedAt ??= this.#current.at;
      const isSameSet =
        finishing?.queue === record.queue && finishing.spans.at(-1)?.state === record.spans.at(-1)?.state;
      if (isSameSet && finishing !== record) record.removedBy = finishing.id;
    }
    this.#trimmed.clear();
    this.#leaving.clear();
  }

  #dropMissing(key: string): void {
    const tracked = this.#byLocation.get(key);
    if (!tracked) return;
    const value = this.#db.get(key);
    if (typeof value === 'object' && value.size >= tracked.size) return;
    const present = new Set(value instanceof List ? value : []);
    for (const id of tracked.keys()) {
      if (value instanceof SortedSet ? value.score(id) === undefined : !present.has(id)) this.#leave(key, id);
    }
  }

  #setFields(key: string, words: readonly string[]): void {
    const job = this.#byHash.get(key);
    const record = createJob(words);
    if (record) {
      if (job?.location) this.#leave(job.location.key, job.location.id);
      this.#delete(key);
      this.#byHash.set(key, { record });
      readParent(record, words);
    } else if (job) {
      job.deferredFailure = fieldOf(words, 2, 'defa') ?? job.deferredFailure;
      if (job.location?.key.endsWith(':active')) readFailure(job.record, words, job.deferredFailure);
      readParent(job.record, words);
    }
  }

  /** Only the event says how a job ended if it is removed as it finishes. */
  #readEvent(key: string, words: readonly string[]): void {
    const [queue, suffix] = splitKey(key);
    const from = words.indexOf('*') + 1;
    const event = fieldOf(words, from, 'event');
    if (suffix !== 'events' || (event !== 'completed' && event !== 'failed' && event !== 'stalled')) return;
    const id = fieldOf(words, from, 'jobId') ?? '';
    const job = this.#byHash.get(`${queue}:${id}`);
    if (!job) return;
    endAttempt(job.record, event, fieldOf(words, from, 'failedReason'));
    if (event !== 'stalled' && !job.location) this.#enter(`${queue}:${event}`, id);
  }

  #enter(key: string, id: string): void {
    const [queue, suffix] = splitKey(key);
    const state = STATE_KEYS.get(suffix);
    const job = state && this.#byHash.get(`${queue}:${id}`);
    if (!job || job.record.removedAt !== undefined) return;
    if (job.location) this.#leave(job.location.key, id);
    const { record } = job;
    if (record.spans.length === 0) this.jobs.push(Object.assign(record, { queue: toText(queue), id: toText(id) }));

    const span: Mutable<Span> = {
      state,
      from: this.#current.at,
      order: this.spanCount++,
      process: this.#current.process,
    };
    const value = this.#db.get(key);
    const score = value instanceof SortedSet ? value.score(id) : undefined;
    if (score !== undefined && suffix === 'delayed') span.dueAt = fireTime(score) - this.#startTime;
    if (score !== undefined && suffix === 'prioritized') span.priority = unpackPrioritized(score).tier;
    record.spans.push(span);
    if (state === 'completed' || state === 'failed') this.#finishing = record;
    job.location = { key, id };
    this.#byLocation.set(key, (this.#byLocation.get(key) ?? new Map()).set(id, job));
    this.#attribute(job);
  }

  #leave(key: string, id: string): void {
    const tracked = this.#byLocation.get(key);
    const job = tracked?.get(id);
    if (!tracked || !job) return;
    tracked.delete(id);
    job.location = undefined;
    job.record.spans.at(-1)!.to = this.#current.at;
    if (job.isHashDeleted) this.#leaving.add(job);
    this.#attribute(job);
  }

  #delete(key: string): void {
    for (const id of this.#byLocation.get(key)?.keys() ?? []) this.#leave(key, id);
    const job = this.#byHash.get(key);
    if (!job || job.isHashDeleted) return;
    job.isHashDeleted = true;
    this.#leaving.add(job);
    this.#attribute(job);
  }

  #attribute(job: Tracked | undefined): void {
    const { index } = this.#current;
    if (job && index !== undefined && job.record.writes.at(-1) !== index) job.record.writes.push(index);
  }
}

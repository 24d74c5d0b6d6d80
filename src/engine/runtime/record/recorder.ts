import { ErrorReply, type Effect, type Redis } from '#engine/redis/index.ts';
import { DuplicateTracker } from './duplicate-tracker.ts';
import { JobTracker } from './job-tracker.ts';
import { QueueTracker } from './queue-tracker.ts';
import type { RunRecord } from './run-record.ts';
import { decodeWrite, encodeWrite, type Renewal } from './write.ts';

/** A run carries on past these, but its record says where it stops. */
const LIMITS = { writeCharacters: 32_000_000, spans: 250_000 };

interface RecorderOptions {
  /** Returns Unix time in ms. */
  readonly now: () => number;
  /** In Unix ms. */
  readonly startTime: number;
  readonly limits?: typeof LIMITS;
}

/** Builds the record of one database from the commands that run in it. */
export class Recorder {
  readonly #redis: Redis;
  readonly #elapsed: () => number;
  readonly #limits: typeof LIMITS;
  readonly #jobs: JobTracker;
  readonly #queues = new QueueTracker();
  readonly #duplicates: DuplicateTracker;
  readonly #writes: string[] = [];
  #characters = 0;
  #writesEndAt: number | undefined;
  #jobsEndAt: number | undefined;

  constructor(redis: Redis, database: number, { now, startTime, limits = LIMITS }: RecorderOptions) {
    const db = redis.databases.get(database);
    this.#redis = redis;
    this.#elapsed = () => now() - startTime;
    this.#limits = limits;
    this.#jobs = new JobTracker(db, startTime);
    this.#duplicates = new DuplicateTracker(db);
  }

  get record(): RunRecord {
    const { workers, holds, concurrencyLimits } = this.#queues;
    const ends = { writesEndAt: this.#writesEndAt, jobsEndAt: this.#jobsEndAt };
    const { duplicates } = this.#duplicates;
    return { jobs: this.#jobs.jobs, workers, holds, concurrencyLimits, duplicates, writes: this.#writes, ...ends };
  }

  /** @param process the process that sent the command */
  observe({ words, reply, hasChanged }: Effect, process: string): void {
    const name = words[0]?.toUpperCase() ?? '';
    // A script's commands have been recorded already.
    if (name.startsWith('EVAL') || reply instanceof ErrorReply) return;
    const write = { at: this.#elapsed(), process, words };
    if (this.#jobsEndAt === undefined) this.#queues.observe(name, write, reply);
    // An idle worker's polls change nothing. A blocking command calls its non-blocking form, which has been recorded.
    if (!hasChanged || this.#redis.command(name)?.wait) return;

    let index: number | undefined;
    if (this.#writesEndAt === undefined) {
      // SPOP is random, so record its effect, as Redis does for replicas.
      const effect = name === 'SPOP' ? ['SREM', words[1]!, ...[reply].flat().map(String)] : words.with(0, name);
      const encoded = encodeWrite({ at: write.at, process, words: effect });
      this.#characters += encoded.length;
      if (this.#characters > this.#limits.writeCharacters) this.#writesEndAt = write.at;
      else index = this.#writes.push(encoded) - 1;
    }
    if (this.#jobsEndAt !== undefined) return;
    this.#jobs.observe(name, write, reply, index);
    this.#duplicates.observe(name, write);
  }

  /** Marks the latest write to a key as repeating through skipped time. */
  renew(key: string, renewal: Renewal): void {
    if (this.#writesEndAt !== undefined) return;
    const index = this.#writes.findLastIndex((write) => decodeWrite(write).words[1] === key);
    this.#writes[index] = encodeWrite({ ...decodeWrite(this.#writes[index]!), renewal });
  }

  /** Call this when a client's command has finished, because a job is between keys during a script. */
  settle(): void {
    this.#jobs.settle();
    if (this.#jobs.spanCount > this.#limits.spans) this.#jobsEndAt ??= this.#elapsed();
  }
}

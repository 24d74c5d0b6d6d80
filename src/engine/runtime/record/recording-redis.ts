import { ErrorReply, nextVersion, Redis, type RedisOptions, type Reply } from '#engine/redis/index.ts';
import { DuplicateTracker } from './duplicate-tracker.ts';
import { JobTracker } from './job-tracker.ts';
import { QueueTracker } from './queue-tracker.ts';
import type { RunRecord } from './run-record.ts';
import { encodeWrite } from './write.ts';

/** A run carries on past these, but its record says where it stops. */
const LIMITS = { writeCharacters: 32_000_000, spans: 250_000 };

interface RecordingOptions extends RedisOptions {
  readonly now: () => number;
  /** In Unix ms. */
  readonly startTime: number;
  readonly limits?: typeof LIMITS;
}

/** A simulator that keeps a record of its commands, including those inside scripts. */
export class RecordingRedis extends Redis {
  /** The process whose commands are running. Set it before passing on a client's request. */
  process = '';
  readonly #elapsed: () => number;
  readonly #limits: typeof LIMITS;
  readonly #jobs: JobTracker;
  readonly #queues = new QueueTracker();
  readonly #duplicates = new DuplicateTracker(this.db);
  readonly #writes: string[] = [];
  #characters = 0;
  #writesEndAt: number | undefined;
  #jobsEndAt: number | undefined;
  #isInScript = false;

  constructor({ startTime, limits = LIMITS, ...options }: RecordingOptions) {
    super(options);
    this.#elapsed = () => options.now() - startTime;
    this.#limits = limits;
    this.#jobs = new JobTracker(this.db, startTime);
  }

  get record(): RunRecord {
    const { workers, holds, concurrencyLimits } = this.#queues;
    const ends = { writesEndAt: this.#writesEndAt, jobsEndAt: this.#jobsEndAt };
    const { duplicates } = this.#duplicates;
    return { jobs: this.#jobs.jobs, workers, holds, concurrencyLimits, duplicates, writes: this.#writes, ...ends };
  }

  override run(words: readonly string[]): Reply {
    const name = words[0]?.toUpperCase() ?? '';
    const wasInScript = this.#isInScript;
    try {
      if (!name.startsWith('EVAL')) return this.#runAndRecord(name, words);
      this.#isInScript = true;
      return super.run(words);
    } finally {
      this.#isInScript = wasInScript;
      if (!wasInScript) this.#settle();
    }
  }

  #runAndRecord(name: string, words: readonly string[]): Reply {
    const { writes } = this;
    const version = nextVersion();
    const reply = super.run(words);
    if (reply instanceof ErrorReply) return reply;
    const write = { at: this.#elapsed(), process: this.process, words };
    if (this.#jobsEndAt === undefined) this.#queues.observe(name, write, reply);
    // Every change takes a version. An idle worker's polls take none, so they are left out.
    if (this.writes === writes || nextVersion() === version + 1) return reply;

    // A blocking command calls its non-blocking form, which has been recorded already.
    if (this.command(name)?.wait) return reply;

    let index: number | undefined;
    if (this.#writesEndAt === undefined) {
      // SPOP is random, so record its effect, as Redis does for replicas.
      const effect = name === 'SPOP' ? ['SREM', words[1]!, ...[reply].flat().map(String)] : words.with(0, name);
      const encoded = encodeWrite({ ...write, words: effect });
      this.#characters += encoded.length;
      if (this.#characters > this.#limits.writeCharacters) this.#writesEndAt = write.at;
      else index = this.#writes.push(encoded) - 1;
    }
    if (this.#jobsEndAt !== undefined) return reply;
    this.#jobs.observe(name, write, reply, index);
    this.#duplicates.observe(name, write);
    return reply;
  }

  #settle(): void {
    this.#jobs.settle();
    if (this.#jobs.spanCount > this.#limits.spans) this.#jobsEndAt ??= this.#elapsed();
  }
}

import { toText, type Reply } from '#engine/redis/index.ts';
import type { ConcurrencyLimit, Hold, Mutable, RunRecord } from './run-record.ts';
import { fieldOf, splitKey, type Write } from './write.ts';

/** Follows who works on each queue, and when it is paused, rate-limited or has a global concurrency. */
export class QueueTracker {
  readonly workers: RunRecord['workers'][number][] = [];
  readonly holds: Hold[] = [];
  readonly concurrencyLimits: ConcurrencyLimit[] = [];
  readonly #knownWorkers = new Set<string>();
  /** The latest hold caused by each meta or limiter key. */
  readonly #latest = new Map<string, Mutable<Hold>>();
  /** The concurrency limit in force, by meta key. */
  readonly #limits = new Map<string, Mutable<ConcurrencyLimit>>();
  /** When the limit that `rateLimit()` last wrote to each limiter key expires. */
  readonly #manualUntil = new Map<string, number>();
  #lastRead: string | undefined;

  /** @param name the command's name in upper case */
  observe(name: string, { at, process, words }: Write, reply: Reply): void {
    const key = words[1] ?? '';
    if ((name === 'RPOPLPUSH' && key.endsWith(':wait')) || (name === 'BZPOPMIN' && key.endsWith(':marker'))) {
      // A blocked pop that succeeds may be running on behalf of another client's write.
      if (name === 'RPOPLPUSH' || reply === null) this.#addWorker(process, key, at);
    } else if (name === 'SET' && key.endsWith(':limiter') && words[3]?.toUpperCase() === 'PX') {
      this.#release(key, at);
      this.#manualUntil.set(key, at + Number(words[4]));
    } else if (name === 'PTTL' && key.endsWith(':limiter') && Number(reply) > 0) {
      const isManual = at < (this.#manualUntil.get(key) ?? 0);
      // BullMQ follows GET with PTTL only when the counter has reached the limit.
      if (isManual || key === this.#lastRead) this.#hold('rate-limited', key, at, isManual).to = at + Number(reply);
    } else if ((name === 'HSET' || name === 'HMSET') && key.endsWith(':meta')) {
      if (fieldOf(words, 2, 'paused') !== undefined) this.#hold('paused', key, at);
      const limit = fieldOf(words, 2, 'concurrency');
      if (limit !== undefined) this.#setConcurrency(key, at, Number(limit));
    } else if (name === 'HDEL' && key.endsWith(':meta')) {
      if (words.includes('paused')) this.#release(key, at);
      if (words.includes('concurrency')) this.#setConcurrency(key, at, Infinity);
    } else if (name === 'DEL' || name === 'UNLINK') {
      for (const deleted of words.slice(1)) this.#delete(deleted, at);
    } else if (name.startsWith('FLUSH')) {
      for (const deleted of [...this.#latest.keys(), ...this.#limits.keys()]) this.#delete(deleted, at);
    }
    this.#lastRead = name === 'GET' ? key : undefined;
  }

  #addWorker(process: string, key: string, from: number): void {
    const [queue] = splitKey(key);
    const id = `${process}\n${queue}`;
    if (!this.#knownWorkers.has(id)) this.workers.push({ process, queue: toText(queue), from });
    this.#knownWorkers.add(id);
  }

  #hold(kind: Hold['kind'], key: string, from: number, isManual = false): Mutable<Hold> {
    const latest = this.#latest.get(key);
    if (latest && (latest.to ?? Infinity) >= from && Boolean(latest.isManual) === isManual) return latest;
    const hold: Hold = { queue: toText(splitKey(key)[0]), kind, from, ...(isManual && { isManual }) };
    this.holds.push(hold);
    this.#latest.set(key, hold);
    return hold;
  }

  #setConcurrency(key: string, from: number, limit: number): void {
    const previous = this.#limits.get(key);
    if (previous) previous.to = from;
    this.#limits.delete(key);
    if (!Number.isFinite(limit)) return;
    const next = { queue: toText(splitKey(key)[0]), limit, from };
    this.concurrencyLimits.push(next);
    this.#limits.set(key, next);
  }

  #delete(key: string, at: number): void {
    this.#release(key, at);
    this.#setConcurrency(key, at, Infinity);
    this.#manualUntil.delete(key);
  }

  #release(key: string, at: number): void {
    const hold = this.#latest.get(key);
    if (hold) hold.to = Math.min(hold.to ?? at, at);
  }
}

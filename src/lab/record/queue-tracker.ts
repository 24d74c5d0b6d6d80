import { toText, type Reply } from '#redis/index.ts';
import type { Hold, RunRecord } from './run-record.ts';
import { splitKey, type Write } from './write.ts';

/** Follows who works on each queue, and when it is paused or rate-limited. */
export class QueueTracker {
  readonly workers: RunRecord['workers'][number][] = [];
  readonly holds: Hold[] = [];
  readonly #knownWorkers = new Set<string>();
  /** The latest hold caused by each meta or limiter key. */
  readonly #latest = new Map<string, { to?: number }>();
  #lastRead: string | undefined;

  /** @param name the command's name in upper case */
  observe(name: string, { at, process, words }: Write, reply: Reply): void {
    const key = words[1] ?? '';
    if ((name === 'RPOPLPUSH' && key.endsWith(':wait')) || (name === 'BZPOPMIN' && key.endsWith(':marker'))) {
      // A blocked pop that succeeds may be running on behalf of another client's write.
      if (name === 'RPOPLPUSH' || reply === null) this.#addWorker(process, key, at);
    } else if (name === 'PTTL' && key === this.#lastRead && key.endsWith(':limiter') && Number(reply) > 0) {
      // BullMQ follows GET with PTTL only when the counter has reached the limit.
      this.#hold('rate-limited', key, at).to = at + Number(reply);
    } else if (words[2] === 'paused' && key.endsWith(':meta')) {
      if (name === 'HSET') this.#hold('paused', key, at);
      if (name === 'HDEL') this.#release(key, at);
    } else if (name === 'DEL' || name === 'UNLINK') {
      for (const deleted of words.slice(1)) this.#release(deleted, at);
    } else if (name.startsWith('FLUSH')) {
      for (const deleted of this.#latest.keys()) this.#release(deleted, at);
    }
    this.#lastRead = name === 'GET' ? key : undefined;
  }

  #addWorker(process: string, key: string, from: number): void {
    const [queue] = splitKey(key);
    const id = `${process}\n${queue}`;
    if (!this.#knownWorkers.has(id)) this.workers.push({ process, queue: toText(queue), from });
    this.#knownWorkers.add(id);
  }

  #hold(kind: Hold['kind'], key: string, from: number): { to?: number } {
    const latest = this.#latest.get(key);
    if (latest && (latest.to ?? Infinity) >= from) return latest;
    const hold: Hold = { queue: toText(splitKey(key)[0]), kind, from };
    this.holds.push(hold);
    this.#latest.set(key, hold);
    return hold;
  }

  #release(key: string, at: number): void {
    const hold = this.#latest.get(key);
    if (hold) hold.to = Math.min(hold.to ?? at, at);
  }
}

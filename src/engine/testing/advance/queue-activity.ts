import { Hash, List, SortedSet, type Connection, type Effect, type Redis } from '#engine/redis/index.ts';
import type { Poll } from '../clock/tracked-clock.ts';
import { isInsideGetNextJob, readJobFetch } from './job-fetch.ts';
import { readStalledCheck, STALLED_CHECK, StalledChecks } from './stalled-checks.ts';

/** BullMQ multiplies a due time by this to get a score. Importing `fireTime` instead would bundle BullMQ itself. */
const SCORES_PER_MS = 4096;
/** The commands on which an idle `Worker` or `QueueEvents` blocks, and the key that each waits for. */
const POLLED_KEYS: Readonly<Record<string, RegExp>> = {
  bzpopmin: /^(.*):([^:]+):marker$/,
  brpoplpush: /^(.*):([^:]+):wait$/,
  xread: /^(.*):([^:]+):events$/,
};
const CHANGES_EVERY_KEY = /^(?:flushall|flushdb|swapdb)$/i;
const CHANGES_EVERY_KEY_REQUEST = /\n(?:flushall|flushdb|swapdb)\r\n/i;
/** The keys of a queue that an idle worker or listener reads. An application may keep others under the same prefix. */
const QUEUE_KEY =
  /^(?:wait|paused|active|delayed|prioritized|priority|pc|marker|meta|events|limiter|repeat|stalled|stalled-check)$/;

/** Watches one server, and tells BullMQ's idle polling apart from anything that can affect a worker. */
export class QueueActivity {
  readonly checks: StalledChecks;
  /** The key prefixes of the queues that have had a worker or a listener. */
  readonly #queues = new Set<string>();
  /** When the application last fetched a job itself, by the queue's key prefix. */
  readonly #manualFetches = new Map<string, number>();
  readonly #redis: Redis;
  #lastCommand: readonly string[] = [];

  constructor(redis: Redis) {
    this.#redis = redis;
    this.checks = new StalledChecks(redis);
  }

  /** Records a command, and returns whether it changed something that a worker can see. */
  record(effect: Effect): boolean {
    const { words, hasChanged, isNested } = effect;
    const [command = '', key = ''] = words;
    if (!isNested) this.#lastCommand = words;
    const check = readStalledCheck(effect);
    if (check) {
      this.#queues.add(check.key.slice(0, 1 - STALLED_CHECK.length));
      this.checks.record(check);
    }
    const fetch = readJobFetch(effect);
    if (fetch?.hasManualToken) this.#manualFetches.set(fetch.queue, Date.now());
    if (fetch && !this.#queues.has(fetch.queue)) {
      this.#queues.add(fetch.queue);
      // The script may have made a job active before its queue was known.
      return true;
    }
    if (CHANGES_EVERY_KEY.test(command)) return true;
    if (!hasChanged || (isNested && key.endsWith(STALLED_CHECK))) return false;
    // A script's commands and a blocking command's plain form are reported separately.
    if (/^eval/i.test(command) || this.#redis.command(command)?.wait) return false;
    return words.some((word) => this.#isQueueKey(word));
  }

  /** Whether a request may read or delete a `stalled-check` key, to which skipped checks must be written first. */
  touchesStalledCheck(request: string): boolean {
    if (CHANGES_EVERY_KEY_REQUEST.test(request)) return true;
    return (
      request.includes(STALLED_CHECK) &&
      [...this.#queues].some((queue) => request.includes(`\n${queue}stalled-check\r`))
    );
  }

  /** Notes that a client is about to block, and returns its poll if it is one of BullMQ's, waiting on its own queue. */
  recordBlock(connection: Connection): Poll | undefined {
    const { names, database } = connection;
    const [command = '', ...args] = this.#lastCommand;
    const pattern = POLLED_KEYS[command.toLowerCase()];
    const [, prefix, queue] = args.map((word) => pattern?.exec(word)).find(Boolean) ?? [];
    // BullMQ names each blocking connection after its queue.
    if (!queue || !names.client.startsWith(`${prefix}:${Buffer.from(queue, 'latin1').toString('base64')}`))
      return undefined;
    const base = `${prefix}:${queue}:`;
    this.#queues.add(base);
    const db = this.#redis.databases.get(database);
    const meta = db.get(`${base}meta`);
    const hasDueTime = db.get(`${base}delayed`) !== undefined && !(meta instanceof Hash && meta.get('paused'));
    return {
      requeue: () => connection.requeue(),
      mayAlternate: pattern !== POLLED_KEYS.xread && !hasDueTime,
      isManual: this.#manualFetches.get(base) === Date.now() || isInsideGetNextJob(),
    };
  }

  /** The first time from `since` at which a job is due or a queue's key expires. It is `since` while a job is active. */
  findDeadline(since: number): number {
    let deadline = Infinity;
    for (const [, db] of this.#redis.databases.entries()) {
      for (const key of db.keys()) {
        if (!this.#isQueueKey(key) || key.endsWith(STALLED_CHECK)) continue;
        const value = db.get(key);
        if (value instanceof List && key.endsWith(':active')) return since;
        deadline = Math.min(deadline, Number(db.expireAt(key) ?? Infinity));
        if (!(value instanceof SortedSet && key.endsWith(':delayed'))) continue;
        const next = value.at(value.countWhile((score) => score < since * SCORES_PER_MS));
        if (next) deadline = Math.min(deadline, Math.floor(next.score / SCORES_PER_MS));
      }
    }
    return deadline;
  }

  #isQueueKey(key: string): boolean {
    const nameStart = key.lastIndexOf(':') + 1;
    return QUEUE_KEY.test(key.slice(nameStart)) && this.#queues.has(key.slice(0, nameStart));
  }
}

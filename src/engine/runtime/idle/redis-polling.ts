import { fireTime } from '#engine/queue/index.ts';
import { ErrorReply, SortedSet, type Effect, type Redis } from '#engine/redis/index.ts';
import type { Renewal } from '../record/write.ts';
import type { Scheduler } from '../scheduler.ts';
import type { IdleSkipper } from './idle-skipper.ts';

/** An idle `Worker` blocks on its marker, and an idle `QueueEvents` on its stream. */
const POLLS = [/\nbzpopmin\r\n\$\d+\r\n.*:marker\r\n/i, /\nxread\r\n(?:.*\r\n){7}.*:events\r\n/i];

type OnRenew = (database: number, key: string, renewal: Renewal) => void;

const isStalledCheck = (key = ''): boolean => key.endsWith(':stalled-check');

export const isPoll = (request: string): boolean => POLLS.some((poll) => poll.test(request));

/** Tells an {@link IdleSkipper} which commands are only BullMQ's polling, and when the keys will next matter. */
export class RedisPolling {
  readonly #redis: Redis;
  readonly #scheduler: Scheduler;
  readonly #idle: IdleSkipper;
  readonly #onRenew: OnRenew;
  /** The `stalledInterval` of the worker that last looked at each `stalled-check` key. */
  readonly #intervals = new Map<string, string | undefined>();

  /** @param onRenew told of the writes to a `stalled-check` key that were skipped */
  constructor(redis: Redis, scheduler: Scheduler, idle: IdleSkipper, onRenew: OnRenew) {
    this.#redis = redis;
    this.#scheduler = scheduler;
    this.#idle = idle;
    this.#onRenew = onRenew;
  }

  observe({ words, database, hasChanged, isNested, reply }: Effect): void {
    const [command = '', key = ''] = words;
    if (reply instanceof ErrorReply) this.#idle.interrupt();
    else if (!isNested && command.toUpperCase().startsWith('EVAL')) this.#compareIntervals(words);
    else if (isNested && command === 'SET' && isStalledCheck(key)) this.#watchExpiry(database, key, Number(words[4]));
    // A blocking command calls its non-blocking form, which reports any change.
    else if (hasChanged && !this.#redis.command(command)?.wait) this.#idle.interrupt();
  }

  /** The first time from `since` at which a delayed job is due or a key expires. Both are in Unix ms. */
  findDeadline(since: number): number {
    let deadline = Infinity;
    for (const [, db] of this.#redis.databases.entries()) {
      for (const key of db.keys()) {
        if (!isStalledCheck(key)) deadline = Math.min(deadline, Number(db.expireAt(key) ?? Infinity));
        const jobs = key.endsWith(':delayed') ? db.get(key) : undefined;
        if (!(jobs instanceof SortedSet)) continue;
        const next = jobs.at(jobs.countWhile((score) => fireTime(score) < since));
        if (next) deadline = Math.min(deadline, fireTime(next.score));
      }
    }
    return deadline;
  }

  /** The worker that holds this key makes the stalled checks, so the key has to last until that worker wakes. */
  #watchExpiry(database: number, key: string, ttl: number): void {
    const db = this.#redis.databases.get(database);
    this.#idle.watch(
      `${database} ${key}`,
      () => this.#scheduler.schedule(this.#scheduler.now + ttl, () => {}),
      (ms, period) => {
        db.setExpireAt(key, db.expireAt(key)! + BigInt(ms));
        this.#onRenew(database, key, { period, count: ms / period });
      },
    );
  }

  /** Workers with different intervals drift past each other and can take the key over, which is not periodic. */
  #compareIntervals(words: readonly string[]): void {
    const key = words.find(isStalledCheck);
    if (key === undefined) return;
    if (this.#intervals.get(key) !== words.at(-1)) this.#idle.interrupt();
    this.#intervals.set(key, words.at(-1));
  }
}

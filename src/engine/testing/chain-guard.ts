import { hash } from 'node:crypto';
import { Hash, ErrorReply, type Effect, type Redis } from '#engine/redis/index.ts';
import { followClock } from './clock/current-clock.ts';
import { reportEndlessLoop } from './loop-guard.ts';

/** A chain whose jobs differ is probably making progress, so it may be this many times as long as the limit. */
const PROGRESS_FACTOR = 10;

interface Chain {
  /** The fake instant at which its jobs ran. */
  readonly time: number;
  length: number;
  /** A digest of each different name and data among its jobs. */
  readonly distinct: Set<string>;
  /** The id of its next job. */
  next?: string | undefined;
}

/**
 * Stops a job that keeps adding itself. It follows a chain in each queue, in which every job was added only after the
 * one before it had started. A batch makes a short chain, however large it is.
 */
export class ChainGuard {
  readonly #redis: Redis;
  readonly #limit: number;
  /** By the key of the queue's events. */
  readonly #chains = new Map<string, Chain>();

  constructor(redis: Redis, limit: number) {
    this.#redis = redis;
    this.#limit = limit;
  }

  record({ words, isNested, database }: Effect): void {
    const [command, key = ''] = words;
    const time = isNested && command === 'XADD' && key.endsWith(':events') ? followClock()?.fake.now : undefined;
    if (time === undefined) return;
    if (this.#chains.get(key)?.time !== time) this.#chains.set(key, { time, length: 0, distinct: new Set() });
    const chain = this.#chains.get(key)!;
    const [event, , id] = words.slice(words.indexOf('event') + 1);
    if (event === 'added' && this.#isEndless(chain)) this.#refuseJob(key.split(':').at(-2)!);
    if (event === 'waiting') chain.next ??= id;
    if (event === 'active' && id === chain.next) {
      const job = this.#redis.databases.get(database).get(key.slice(0, -'events'.length) + id);
      if (job instanceof Hash) chain.distinct.add(hash('sha1', `${job.get('name')} ${job.get('data')}`));
      chain.length += 1;
      chain.next = undefined;
    }
  }

  #isEndless({ length, distinct }: Chain): boolean {
    return length - distinct.size >= this.#limit || length >= PROGRESS_FACTOR * this.#limit;
  }

  /** Fails the running script at its next write, which is the one that would put the job in the queue. */
  #refuseJob(queue: string): void {
    this.#redis.refuseWrite = () => {
      this.#redis.refuseWrite = undefined;
      return new ErrorReply(`ERR ${reportEndlessLoop(`A job in the queue ${queue}`, this.#limit)}`);
    };
  }
}

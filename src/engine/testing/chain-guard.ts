import { ErrorReply, type Effect, type Redis } from '#engine/redis/index.ts';
import { followClock } from './clock/current-clock.ts';
import { MAX_REPEATS, reportEndlessLoop } from './loop-guard.ts';

interface Chain {
  /** The fake instant at which its jobs ran. */
  readonly time: number;
  length: number;
  /** The id of its next job. */
  next?: string | undefined;
}

/**
 * Stops a job that keeps adding itself. It follows a chain in each queue, in which every job was added only after the
 * one before it had started. A batch makes a short chain, however large it is.
 */
export class ChainGuard {
  readonly #redis: Redis;
  /** By the key of the queue's events. */
  readonly #chains = new Map<string, Chain>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  record({ words, isNested }: Effect): void {
    const [command, key = ''] = words;
    const time = isNested && command === 'XADD' && key.endsWith(':events') ? followClock()?.fake.now : undefined;
    if (time === undefined) return;
    if (this.#chains.get(key)?.time !== time) this.#chains.set(key, { time, length: 0 });
    const chain = this.#chains.get(key)!;
    const [event, , id] = words.slice(words.indexOf('event') + 1);
    if (event === 'added' && chain.length >= MAX_REPEATS) this.#refuseJob(key.split(':').at(-2)!);
    if (event === 'waiting') chain.next ??= id;
    if (event === 'active' && id === chain.next) {
      chain.length += 1;
      chain.next = undefined;
    }
  }

  /** Fails the running script at its next write, which is the one that would put the job in the queue. */
  #refuseJob(queue: string): void {
    this.#redis.refuseWrite = () => {
      this.#redis.refuseWrite = undefined;
      return new ErrorReply(`ERR ${reportEndlessLoop(`A job in the queue ${queue}`)}`);
    };
  }
}

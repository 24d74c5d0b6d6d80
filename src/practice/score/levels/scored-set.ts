import { queueCommands, scoredMembers, Simulator, type Reply, type ScoredMember } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';

export const KEY = 'jobs';

/** One sorted set on the simulator. Every order and score that is drawn is read from here. */
export class ScoredSet {
  readonly #redis = new Simulator({ commands: queueCommands });
  #exchanges: Exchange[] = [];
  #taken: readonly string[] = [];

  add(member: string, score: number): void {
    this.#send('ZADD', KEY, String(score), member);
  }

  /** Removes and returns the job with the lowest score, if there is one. */
  pop(): ScoredMember | undefined {
    const [job] = scoredMembers(this.#send('ZPOPMIN', KEY));
    if (job) this.#taken = [...this.#taken, job.member];
    return job;
  }

  /** Returns the set, the popped jobs, and the commands that were sent since the last call. */
  capture(): { set: readonly ScoredMember[]; taken: readonly string[]; exchanges: readonly Exchange[] } {
    const set = scoredMembers(this.#redis.call('ZRANGE', KEY, '0', '-1', 'WITHSCORES'));
    return { set, taken: this.#taken, exchanges: this.#exchanges.splice(0) };
  }

  #send(...command: [string, ...string[]]): Reply {
    const reply = this.#redis.call(...command);
    this.#exchanges.push({ command, reply });
    return reply;
  }
}

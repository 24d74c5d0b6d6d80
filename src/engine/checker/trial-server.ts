import { Scripting, type Trace } from '#engine/lua/index.ts';
import {
  Budget,
  channelCommands,
  contentOf,
  OK,
  Redis,
  RESP3,
  Server,
  type Effect,
  type Host,
  type Reply,
} from '#engine/redis/index.ts';
import { permissiveCommands } from '#engine/runtime/execution.ts';
import type { Randomness } from './randomness.ts';

const MAX_SCRIPT_UNITS = 5_000_000;

/** The search compares states of one database, so whichever a client selects, it gets that one. */
const CONNECTION_COMMANDS = { ...channelCommands, ...permissiveCommands, select: { arity: 2, run: () => OK } };

export const isScript = (name: string): boolean => /^eval/i.test(name);

export interface Observed {
  readonly effects: readonly Effect[];
  readonly scripts: readonly Trace[];
}

/** An empty server that reports what each request does and how much work it takes. */
export class TrialServer extends Server {
  readonly #scripting: Scripting;
  readonly #randomness: Randomness;

  constructor(host: Host, randomness: Randomness) {
    const scripting = new Scripting({ maxUnits: MAX_SCRIPT_UNITS });
    const commands = { ...scripting.commands, time: { arity: 1, run: createTimeCommand(host.now) } };
    // Only a bounded budget counts every kind of work.
    const budget = new Budget(Number.MAX_SAFE_INTEGER);
    const redis = new Redis({
      now: host.now,
      random: randomness.createGenerator(1),
      budget,
      commands,
      databaseCount: 1,
    });
    super(redis, host, { commands: CONNECTION_COMMANDS, protocols: [RESP3] });
    this.#scripting = scripting;
    this.#randomness = randomness;
  }

  /**
   * Returns the commands that ran during `action`.
   * @param onEffect called after each one; scripts are traced only if it is given, because that is slow
   */
  observe(action: () => void, onEffect?: (effect: Effect) => void): Observed {
    const effects: Effect[] = [];
    this.redis.observer = (effect) => {
      this.#randomness.observeCommand(effect.words);
      if (isScript(effect.words[0] ?? '')) return;
      effects.push(effect);
      onEffect?.(effect);
    };
    if (onEffect) return { effects, scripts: this.#scripting.record(action).traces };
    action();
    return { effects, scripts: [] };
  }

  /** Equal for equal keys, values and expiry times. */
  dump(): string {
    const { db } = this.redis;
    return JSON.stringify(
      [...db.keys()].toSorted().map((key) => [key, contentOf(db.get(key)!), `${db.expireAt(key)}`]),
    );
  }

  /** When the next key expires, in Unix ms, or Infinity. */
  nextExpiry(): number {
    const { db } = this.redis;
    return Math.min(...[...db.keys()].map((key) => Number(db.expireAt(key) ?? Infinity)));
  }
}

/** Commands take no virtual time, but on a real server two TIME replies never share a microsecond. */
function createTimeCommand(now: () => number): () => Reply {
  let microseconds = 0;
  return () => {
    microseconds = Math.min(Math.max(microseconds + 10, now() * 1000), now() * 1000 + 999);
    return [String(Math.floor(microseconds / 1e6)), String(microseconds % 1e6)];
  };
}

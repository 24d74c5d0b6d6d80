import { Scripting, type Trace } from '#engine/lua/index.ts';
import { Budget, contentOf, nextVersion, Redis, seededRandom, type Reply } from '#engine/redis/index.ts';

/** A command that the simulator ran, whether a client, a transaction or a script sent it. */
export interface Effect {
  readonly words: readonly string[];
  readonly reply: Reply;
  readonly isWrite: boolean;
  readonly hasChanged: boolean;
}

const MAX_SCRIPT_UNITS = 5_000_000;

export const isScript = (name: string): boolean => /^eval/i.test(name);

/** An empty simulator that reports what each request does and how much work it takes. */
export class ObservedRedis extends Redis {
  readonly #scripting: Scripting;
  #effects: Effect[] = [];

  /** @param now returns Unix ms */
  constructor(now: () => number) {
    const scripting = new Scripting({ maxUnits: MAX_SCRIPT_UNITS });
    const time = { arity: 1, run: createTimeCommand(now) };
    // Only a bounded budget counts every kind of work.
    const budget = new Budget(Number.MAX_SAFE_INTEGER);
    super({ now, budget, random: seededRandom(1), commands: { ...scripting.commands, time } });
    this.#scripting = scripting;
  }

  override run(words: readonly string[]): Reply {
    if (isScript(words[0] ?? '')) return super.run(words);
    const { writes } = this;
    const version = nextVersion();
    const reply = super.run(words);
    const isWrite = this.writes !== writes;
    // Every change takes a version.
    this.#effects.push({ words, reply, isWrite, hasChanged: isWrite && nextVersion() !== version + 1 });
    return reply;
  }

  /** Returns the commands that ran during `action`. Scripts are traced only on request, because that is slow. */
  observe(action: () => void, tracesScripts: boolean): { effects: readonly Effect[]; scripts: readonly Trace[] } {
    const effects = (this.#effects = []);
    if (tracesScripts) return { effects, scripts: this.#scripting.record(action).traces };
    action();
    return { effects, scripts: [] };
  }

  /** Equal for equal keys, values and expiry times. */
  dump(): string {
    const { db } = this;
    return JSON.stringify(
      [...db.keys()].toSorted().map((key) => [key, contentOf(db.get(key)!), `${db.expireAt(key)}`]),
    );
  }

  /** When the next key expires, in Unix ms, or Infinity. */
  nextExpiry(): number {
    return Math.min(...[...this.db.keys()].map((key) => Number(this.db.expireAt(key) ?? Infinity)));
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

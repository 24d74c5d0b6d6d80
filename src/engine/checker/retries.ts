import { WatchedKeys, type Effect } from '#engine/redis/index.ts';
import type { Actor, Call } from './actor.ts';
import type { Request } from './gate.ts';
import { isScript } from './trial-server.ts';
import { START_TIME, type Trial } from './trial.ts';

/** Unix times of the trial, which differ between otherwise identical retries. */
const TIMESTAMP = new RegExp(`^\\(?${String(START_TIME).slice(0, 5)}\\d{8}`);

/** What a call has sent since it last changed a key, or a key that it read changed. */
interface Attempts {
  readonly signatures: string[];
  readonly keys: WatchedKeys;
}

/** Counts repeated commands, because a retry loop would give a race endlessly many orders. */
export class Retries {
  readonly #trial: Trial;
  readonly #attempts = new WeakMap<Call, Attempts>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** How often the process has already sent its next command to no effect. If it is asleep, its last command counts. */
  count({ call, gate: { held } }: Actor): number {
    const attempts = call && this.#attempts.get(call);
    if (!attempts || attempts.keys.changed) return 0;
    const next = held[0] ? signatureOf(held[0]) : attempts.signatures.at(-1);
    return attempts.signatures.filter((signature) => signature === next).length;
  }

  note({ call }: Actor, request: Request, effects: readonly Effect[]): void {
    if (!call) return;
    if (effects.some(({ hasChanged }) => hasChanged)) return void this.#attempts.delete(call);
    let attempts = this.#attempts.get(call);
    if (!attempts || attempts.keys.changed) {
      attempts = { signatures: [], keys: new WatchedKeys(this.#trial.redis.db) };
      this.#attempts.set(call, attempts);
    }
    attempts.signatures.push(signatureOf(request));
    attempts.keys.add(effects.flatMap((effect) => effect.words.slice(1, 3)));
  }
}

/** Leaves out the value of a SET and the arguments of a script, because a lock's token may be new on every attempt. */
function signatureOf({ name, words }: Request): string {
  const length = name.startsWith('SET') ? 2 : isScript(name) ? 3 + Number(words[2]) : words.length;
  return JSON.stringify(words.slice(0, length).map((word) => word.replace(TIMESTAMP, '')));
}

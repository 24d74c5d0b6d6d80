import { code } from '#lib/words.ts';
import { clip } from '../describe-error.ts';
import { Failure } from '../failure.ts';
import type { Request } from '../gate.ts';
import { isScript } from '../trial-server.ts';
import { START_TIME, type Trial } from '../trial.ts';

/** Each invoice's due time, in ms since the start. */
export type DueTimes = Readonly<Record<string, number>>;

/** Plays the part of the exercise's `billing.js`: it schedules the invoices and judges each charge. */
export class Billing {
  readonly #trial: Trial;
  readonly #dueTimes: ReadonlyMap<string, number>;
  readonly #charged = new Set<string>();

  constructor(trial: Trial, dueTimes: DueTimes) {
    this.#trial = trial;
    this.#dueTimes = new Map(Object.entries(dueTimes));
    for (const [id, due] of this.#dueTimes) trial.redis.run(['ZADD', 'invoices', String(START_TIME + due), id]);
  }

  /** The first invoice that is due by `time` and has not been charged. */
  findUnpaid(time: number): string | undefined {
    return [...this.#dueTimes].find(([id, due]) => due <= time && !this.#charged.has(id))?.[0];
  }

  /** Takes the charges that the last command made out of Redis. */
  collect(): string[] {
    const { redis } = this.#trial;
    if (redis.db.get('charges') === undefined) return [];
    const ids = redis.run(['LRANGE', 'charges', '0', '-1']);
    redis.run(['DEL', 'charges']);
    return Array.isArray(ids) ? ids.map(String) : [];
  }

  /** @throws {Failure} */
  charge(id: string, { name }: Request): void {
    const { now } = this.#trial;
    const invoice = code(clip(id, 60));
    if (isScript(name) || name === 'EXEC')
      throw new Failure(
        `${invoice} was charged from inside a ${name === 'EXEC' ? 'transaction' : 'Lua script'}. The \`RPUSH\` in \`charge()\` stands in for a request to a payment provider, which Redis cannot make for you. Claim the invoice first, and then call \`charge()\`.`,
      );
    const due = this.#dueTimes.get(id);
    if (due === undefined) throw new Failure(`A poller can charge ${invoice}, which is not an invoice.`);
    if (now < due) throw new Failure(`A poller can charge ${invoice} before it is due.`);
    if (this.#charged.has(id)) throw new Failure(`The pollers can charge ${invoice} twice.`);
    this.#charged.add(id);
  }
}

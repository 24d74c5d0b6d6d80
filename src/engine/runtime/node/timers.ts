import { LIMITS } from '../limits.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { invalidArgument } from './invalid-argument.ts';

type Callback = (...args: unknown[]) => void;
type Kind = 'timeout' | 'interval' | 'immediate';
type Clear = (timer: unknown) => void;

export interface Timer {
  ref(): Timer;
  unref(): Timer;
  close(): Timer;
}

export interface Timers {
  setTimeout(callback: Callback, ms?: number, ...args: unknown[]): Timer;
  setInterval(callback: Callback, ms?: number, ...args: unknown[]): Timer;
  setImmediate(callback: Callback, ...args: unknown[]): Timer;
  clearTimeout: Clear;
  clearInterval: Clear;
  clearImmediate: Clear;
}

const MAX_DELAY = 2 ** 31 - 1;
/** Immediates must take some time, or a loop that yields with them would stop the clock. */
const IMMEDIATES_PER_MS = 50;

/** `node:timers` on a process's virtual clock. */
export function createTimers(process: VirtualProcess): Timers {
  const pending = new Map<number, Timeout>();
  let lastId = 0;
  let immediates = 0;

  class Timeout implements Timer {
    readonly #id = ++lastId;
    readonly #kind: Kind;
    readonly #delay: number;
    #callback: (() => void) | undefined;
    #cancel: (() => void) | undefined;
    #hasRef = true;

    constructor(kind: Kind, callback: Callback, delay: number, args: unknown[]) {
      if (typeof callback !== 'function') throw invalidArgument('callback', 'of type function');
      if (pending.size >= LIMITS.timers) process.meter.exceed('timers');
      this.#kind = kind;
      this.#delay = delay;
      this.#callback = () => callback.apply(this, args);
      if (kind === 'timeout') process.meter.waits.push(this);
      this.refresh();
    }

    refresh(): this {
      if (!this.#callback) return this;
      this.#cancel?.();
      const cancel = process.world.scheduler.schedule(process.now + this.#delay, () =>
        process.enqueue(
          this.#kind === 'immediate' ? 'immediates' : 'timers',
          () => this.#cancel === cancel && this.#fire(),
        ),
      );
      this.#cancel = cancel;
      pending.set(this.#id, this);
      return this.#hasRef ? this.ref() : this;
    }

    ref(): this {
      this.#hasRef = true;
      if (this.#cancel) process.handles.add(this);
      return this;
    }

    unref(): this {
      this.#hasRef = false;
      process.handles.delete(this);
      return this;
    }

    hasRef(): boolean {
      return this.#hasRef;
    }

    close(): this {
      this.#callback = undefined;
      this.#release();
      return this;
    }

    [Symbol.toPrimitive](): number {
      return this.#id;
    }

    #fire(): void {
      if (this.#kind === 'interval') this.refresh();
      else this.#release();
      if (this.#kind === 'immediate' && ++immediates % IMMEDIATES_PER_MS === 0) process.block(1);
      this.#callback?.();
    }

    #release(): void {
      this.#cancel?.();
      this.#cancel = undefined;
      pending.delete(this.#id);
      process.handles.delete(this);
    }
  }

  function clampDelay(ms = 1): number {
    if (ms > MAX_DELAY) {
      const warning = `TimeoutOverflowWarning: ${ms} does not fit into a 32-bit signed integer.\nTimeout duration was set to 1.`;
      process.nextTick(() => process.write('stderr', `(node:${process.pid}) ${warning}\n`));
    }
    return ms >= 1 && ms <= MAX_DELAY ? Math.trunc(ms) : 1;
  }

  const clear: Clear = (timer) => void (timer instanceof Timeout ? timer : pending.get(Number(timer)))?.close();
  return {
    setTimeout: (callback, ms, ...args) => new Timeout('timeout', callback, clampDelay(ms), args),
    setInterval: (callback, ms, ...args) => new Timeout('interval', callback, clampDelay(ms), args),
    setImmediate: (callback, ...args) => new Timeout('immediate', callback, 0, args),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
}

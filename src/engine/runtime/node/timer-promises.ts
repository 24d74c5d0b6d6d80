import { abortError } from './abort-error.ts';
import type { Timer, Timers } from './timers.ts';
import { PROMISIFY_CUSTOM } from './util.ts';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

function wait(
  start: (done: () => void) => Timer,
  value: unknown,
  { signal, ref = true }: Options = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const abort = (): void => {
      timer.close();
      reject(abortError(signal!));
    };
    const timer = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (!ref) timer.unref();
    signal?.addEventListener('abort', abort);
  });
}

/** `node:timers/promises`. Also makes `timers` work with `util.promisify`. */
export function createTimerPromises(timers: Timers, now: () => number): object {
  const setTimeout = (ms?: number, value?: unknown, options?: Options): Promise<unknown> =>
    wait((done) => timers.setTimeout(done, ms), value, options);
  const setImmediate = (value?: unknown, options?: Options): Promise<unknown> =>
    wait(timers.setImmediate, value, options);
  Object.assign(timers.setTimeout, { [PROMISIFY_CUSTOM]: setTimeout });
  Object.assign(timers.setImmediate, { [PROMISIFY_CUSTOM]: setImmediate });
  return {
    setTimeout,
    setImmediate,
    async *setInterval(ms = 1, value?: unknown, options?: Options) {
      for (let due = now() + ms; ; due += ms) yield setTimeout(due - now(), value, options);
    },
    scheduler: {
      wait: (ms: number, options?: Options) => setTimeout(ms, undefined, options),
      yield: () => setImmediate(),
    },
  };
}

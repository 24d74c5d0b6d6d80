import { Buffer } from './buffer.ts';
import { LIMITS } from '../limits.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { createConsole } from './console.ts';
import { createWebCrypto } from './crypto.ts';
import { createDateGlobals } from './date.ts';
import { createProcessObject } from './process.ts';
import { createTemporalGlobal, NO_TEMPORAL } from './temporal.ts';
import { createTimers, type Timers } from './timers.ts';

export type Globals = Timers & Record<string, unknown>;

/** Built-ins that every process shares with the host. */
export const STANDARD_GLOBALS = {
  AbortController,
  Array,
  BigInt,
  Error,
  JSON,
  Map,
  Number,
  Object,
  Promise,
  Set,
  String,
  Symbol,
  TextDecoder,
  TextEncoder,
  URL,
  Uint8Array,
};

/** A process's `globalThis`: everything that involves time, randomness or I/O. */
export function createGlobals(process: VirtualProcess): Globals {
  const { machine } = process;
  const { startTime, timeZone, files } = process.world.spec;
  const timers = createTimers(process);
  const processObject = createProcessObject(process);
  const now = (): number => startTime + machine.skew + process.readClock();
  const zone = (): string => processObject.env.TZ || timeZone;
  const globals: Globals = {
    ...STANDARD_GLOBALS,
    ...timers,
    ...createDateGlobals(now, zone),
    ...createTemporalGlobal(now, zone),
    Buffer,
    process: processObject,
    console: createConsole(process),
    crypto: createWebCrypto(machine.random, timers, (message) => process.addNotice(message)),
    Math: extend(Math, { random: machine.random }),
    performance: {
      timeOrigin: startTime + machine.skew + process.startedAt,
      now: () => process.readClock() - process.startedAt,
    },
    queueMicrotask: (callback: () => void) => queueMicrotask(() => process.attempt(callback)),
    structuredClone: structuredClone.bind(globalThis),
    AbortSignal: createAbortSignal(timers),
    // Browsers hide SharedArrayBuffer from most pages. With one thread, its only use is to sleep in Atomics.wait.
    SharedArrayBuffer: ArrayBuffer,
    Atomics: extend(Atomics, {
      wait(array: Int32Array, index: number, value: number, ms = Infinity) {
        if (array[index] !== value) return 'not-equal';
        process.block(ms <= LIMITS.duration ? Math.max(0, ms) : LIMITS.duration + 1);
        return 'timed-out';
      },
    }),
    fetch: () => Promise.reject(new TypeError('fetch failed: the lab has no network')),
    navigator: undefined,
  };
  if (!globals.Temporal && files.some(({ source }) => /\bTemporal\.\w/.test(source))) process.addNotice(NO_TEMPORAL);
  globals.global = globals.globalThis = globals.self = globals;
  // Without this, a forgotten import would find the browser's Worker.
  return Object.defineProperty(globals, 'Worker', {
    get() {
      throw new ReferenceError('Worker is not defined');
    },
  });
}

function extend(base: object, overrides: object): object {
  return Object.assign(Object.create(base), overrides);
}

function createAbortSignal({ setTimeout }: Timers): typeof AbortSignal {
  const timeout = (ms: number): AbortSignal => {
    const controller = new AbortController();
    setTimeout(
      () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      ms,
    ).unref();
    return controller.signal;
  };
  return new Proxy(AbortSignal, { get: (target, key) => (key === 'timeout' ? timeout : Reflect.get(target, key)) });
}

import { afterMicrotasks, hasFakeTimers } from './fake-timers.ts';
import { findCaller } from './timer-origin.ts';

/** The files in which ioredis and node-redis collect commands until the next `setImmediate`. */
const BATCHING_FILES = [
  /\/node_modules\/ioredis[^/]*\/built\/autoPipelining\.js$/,
  /\/node_modules\/@redis\/client\/dist\/lib\/client\/(?:index|socket)\.js$/,
];

const wrappers = new WeakSet<typeof setImmediate>();

/**
 * Makes clients send their batched commands before the fake clock can move. With a fake `setImmediate`, an awaited
 * command would hang. With the real one, the clock would reach its next timer first, and jobs would run late.
 */
export function flushBatchesEarly(): void {
  // Jest's jsdom environment has no setImmediate.
  if (!globalThis.setImmediate || wrappers.has(setImmediate)) return;
  // A proxy keeps the properties by which the fake clock recognises and removes its function.
  globalThis.setImmediate = new Proxy(setImmediate, { apply: startImmediate });
  wrappers.add(setImmediate);
}

function startImmediate(
  original: typeof setImmediate,
  _this: unknown,
  [callback, ...args]: [(...args: unknown[]) => void, ...unknown[]],
): object {
  const caller = hasFakeTimers() && findCaller(startImmediate);
  if (!caller || !BATCHING_FILES.some((pattern) => pattern.test(caller.file))) return original(callback, ...args);
  afterMicrotasks(() => callback(...args));
  // Neither client cancels a batch, but node-redis keeps the handle as a flag.
  return {};
}

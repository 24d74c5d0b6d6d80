/** Puts `AbortSignal.timeout` on the fake clock. Node builds it on an internal timer, which no runner can replace. */
import { hasFakeTimers } from './fake-timers.ts';

type Timeout = typeof AbortSignal.timeout;

const MAX_DELAY = 2 ** 32 - 1;

const users = new Set<object>();
/** Set while the function is replaced. */
let original: Timeout | undefined;

const isNeeded = (): boolean => users.size > 0 && hasFakeTimers();

function wrap(real: Timeout): Timeout {
  return (ms) => {
    // The real function throws Node's own error for an invalid delay.
    if (!isNeeded() || !Number.isInteger(ms) || ms < 0 || ms > MAX_DELAY) return real.call(AbortSignal, ms);
    const controller = new AbortController();
    const abort = (): void =>
      controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    setTimeout(abort, ms).unref?.();
    return controller.signal;
  };
}

/** Replaces the function while a server is open under fake timers, and restores it otherwise. */
export function updateAbortTimeout(): void {
  if (isNeeded() && !original) {
    original = AbortSignal.timeout;
    AbortSignal.timeout = wrap(original);
  } else if (!isNeeded() && original) {
    AbortSignal.timeout = original;
    original = undefined;
  }
}

/** Says whether a server is open. */
export function setAbortTimeoutUser(server: object, isOpen: boolean): void {
  if (isOpen) users.add(server);
  else users.delete(server);
  updateAbortTimeout();
}

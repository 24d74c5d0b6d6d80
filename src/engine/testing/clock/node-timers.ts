/** Puts the functions that use Node's internal timers on the fake clock, because not every runner can. */
import { syncBuiltinESMExports } from 'node:module';
import promises from 'node:timers/promises';
import { hasFakeTimers } from './fake-timers.ts';
import { createTimeoutSignal, repeat, sleep, wait } from './timer-substitutes.ts';

type TimerFunction = (ms: number, ...args: never[]) => unknown;

const MAX_DELAY = 2 ** 32 - 1;

const isNumber = (ms: unknown = 1): boolean => typeof ms === 'number';
const isUint32 = (ms: number): boolean => Number.isInteger(ms) && ms >= 0 && ms <= MAX_DELAY;

const SUBSTITUTES = [
  { owner: AbortSignal, name: 'timeout', substitute: createTimeoutSignal, accepts: isUint32 },
  { owner: promises, name: 'setTimeout', substitute: sleep, accepts: isNumber },
  { owner: promises, name: 'setInterval', substitute: repeat, accepts: isNumber },
  { owner: promises.scheduler, name: 'wait', substitute: wait, accepts: isNumber },
];

const users = new Set<object>();
/** By wrapper. A runner may replace the same functions, so only a wrapper that is still in place is removed. */
const originals = new WeakMap<TimerFunction, TimerFunction>();

const isNeeded = (): boolean => users.size > 0 && hasFakeTimers();

/** Replaces the functions while a server is open under fake timers, and restores them otherwise. */
export function updateNodeTimers(): void {
  for (const { owner, name, substitute, accepts } of SUBSTITUTES) {
    const current = Reflect.get(owner, name) as TimerFunction;
    if (isNeeded() === originals.has(current)) continue;
    // The original reports an invalid delay, and serves anyone who has kept the wrapper.
    const wrapper: TimerFunction = (ms, ...args) =>
      Reflect.apply(isNeeded() && accepts(ms) ? substitute : current, owner, [ms, ...args]);
    originals.set(wrapper, current);
    Reflect.set(owner, name, originals.get(current) ?? wrapper);
  }
  syncBuiltinESMExports();
}

/** Says whether a server is open. */
export function setNodeTimersUser(server: object, isOpen: boolean): void {
  if (isOpen) users.add(server);
  else users.delete(server);
  updateNodeTimers();
}

import { followClock } from '../clock/current-clock.ts';
import { IdleSkipper } from './idle-skipper.ts';
import type { QueueActivity } from './queue-activity.ts';

/** The servers that have clients. They share the clock, so time is only idle if it is idle for all of them. */
export const activeServers = new Set<QueueActivity>();
let skipper: IdleSkipper | undefined;

/** Call when a queue changes or a client leaves. */
export const interruptSkipping = (): void => skipper?.interrupt();

/** Call before a command that must see the state that polling would have left. */
export const resumePolling = (): void => skipper?.wake();

/** `types.d.ts` documents this function. */
export async function advance(ms: number): Promise<void> {
  if (!Number.isFinite(ms) || ms < 0)
    throw new TypeError(`advance() needs a number of milliseconds that is not negative, but got ${String(ms)}.`);
  const clock = followClock();
  if (!clock)
    throw new Error(
      'advance() needs fake timers, because it cannot move the real clock. ' +
        "Call vi.useFakeTimers() or jest.useFakeTimers({ doNotFake: ['nextTick'] }) before you create a queue or a worker.",
    );
  if (Date.now() !== clock.fake.now)
    throw new Error("advance() needs a fake Date, because BullMQ reads it to find due jobs. Add 'Date' to toFake.");
  if (clock.onDisturbance) throw new Error('advance() is already running. Await it before you call it again.');

  // An earlier call may never finish, if its test timed out.
  const own = new IdleSkipper(clock, activeServers, Math.floor(clock.fake.now + ms));
  skipper = own;
  own.start();
  try {
    await clock.fake.tickAsync(ms);
  } finally {
    own.stop();
    if (skipper === own) skipper = undefined;
  }
}

import { followClock } from '../clock/current-clock.ts';
import { IdleSkipper } from './idle-skipper.ts';
import type { QueueActivity } from './queue-activity.ts';

/** The servers that have clients. They share the clock, so time is only idle if it is idle for all of them. */
export const activeServers = new Set<QueueActivity>();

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
  if (clock.skipper)
    throw new Error(
      'advance() is already running. Await it before you call it again, and look for an earlier test that timed out.',
    );

  const skipper = new IdleSkipper(clock, activeServers, Math.floor(clock.fake.now + ms));
  skipper.start();
  try {
    await clock.fake.tickAsync(ms);
  } finally {
    skipper.stop();
  }
}

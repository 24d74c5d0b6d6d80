import { followClock } from '../clock/current-clock.ts';
import { ClockHold } from '../real-io/clock-hold.ts';
import { ignoreCallersTimers } from '../real-io/real-timers.ts';
import { countAdvance } from '../real-io/waits.ts';
import { watchRealIo } from '../real-io/watch.ts';
import type { AdvanceOptions } from '../types.d.ts';
import { IdleSkipper } from './idle-skipper.ts';
import type { QueueActivity } from './queue-activity.ts';
import { runTimers } from './run-timers.ts';

/** In real ms. It leaves time to print the warning before the runners' default timeout of five seconds. */
const DEFAULT_IO_TIMEOUT = 2000;

/** The servers that have clients. They share the clock, so time is only idle if it is idle for all of them. */
export const activeServers = new Set<QueueActivity>();

/** `types.d.ts` documents this function. */
export async function advance(ms: number, { ioTimeout = DEFAULT_IO_TIMEOUT }: AdvanceOptions = {}): Promise<void> {
  if (!Number.isFinite(ms) || ms < 0)
    throw new TypeError(`advance() needs a number of milliseconds that is not negative, but got ${String(ms)}.`);
  if (typeof ioTimeout !== 'number' || !(ioTimeout >= 0))
    throw new TypeError(
      `ioTimeout must be a number of milliseconds that is not negative, but got ${String(ioTimeout)}.`,
    );
  const clock = followClock();
  if (!clock)
    throw new Error(
      'advance() needs fake timers, because it cannot move the real clock. ' +
        "Call vi.useFakeTimers() or jest.useFakeTimers(), with the settings in this package's README, before you create a queue or a worker.",
    );
  if (Date.now() !== clock.fake.now)
    throw new Error("advance() needs a fake Date, because BullMQ reads it to find due jobs. Add 'Date' to toFake.");
  if (clock.skipper)
    throw new Error(
      'advance() is already running. Await it before you call it again, and look for an earlier test that timed out.',
    );

  const skipper = new IdleSkipper(clock, activeServers, Math.floor(clock.fake.now + ms));
  skipper.start();
  watchRealIo();
  ignoreCallersTimers();
  countAdvance(1);
  try {
    await runTimers(clock.fake, ms, new ClockHold(ioTimeout));
  } finally {
    countAdvance(-1);
    skipper.stop();
  }
}

import { findFakeClock, listTimers, type FakeClock } from '../clock/fake-timers.ts';
import type { ClockHold } from '../real-io/clock-hold.ts';
import { pause } from '../real-io/real-timers.ts';

/** Does what the clock's own `tickAsync(ms)` does, but stays at the same instant for as long as `hold` asks. */
export async function runTimers(fake: FakeClock, ms: number, hold: ClockHold): Promise<void> {
  const errors: unknown[] = [];
  let end = fake.now + Math.floor(ms);
  let expected = fake.now;
  for (;;) {
    await pause(fake, hold.isSlow ? 'millisecond' : 'turn');
    // A test that timed out leaves this running, and the next test's I/O is not its concern.
    if (findFakeClock() !== fake) break;
    // setSystemTime() moves the end along with the timers.
    end += fake.now - expected;
    expected = fake.now;
    const isHeld = hold.check();
    const next = findNextDueTime(fake);
    if (!isHeld && next > end) break;
    try {
      if (isHeld && next > fake.now) runTimerWithoutDelay(fake);
      else {
        expected = next;
        fake.next();
      }
    } catch (error) {
      errors.push(error);
    }
    // The clock then rounds a delay of 0 up to 1 ms, so that a loop of such timers cannot stop it.
    fake.duringTick = true;
  }
  fake.duringTick = false;
  if (findFakeClock() === fake) fake.tick(end - fake.now + (ms % 1));
  if (errors.length > 0) throw errors[0];
}

function findNextDueTime(fake: FakeClock): number {
  let next = Infinity;
  for (const { callAt } of listTimers(fake)) next = Math.min(next, callAt);
  return next;
}

/** Clients such as `fetch` yield to a timer in the middle of a request, so it has to run while the clock stands still. */
function runTimerWithoutDelay(fake: FakeClock): void {
  for (const { id, type, delay, func, args = [] } of listTimers(fake)) {
    if (delay || (type !== 'Immediate' && type !== 'Timeout')) continue;
    fake[`clear${type}`](id);
    func(...args);
    return;
  }
}

/** Follows the test from one clock to the next, and takes pending timers along so that no worker is left waiting. */
import { updateNodeTimers } from './node-timers.ts';
import { flushBatchesEarly } from './batched-writes.ts';
import { findFakeClock, watchFakeTimers } from './fake-timers.ts';
import { TrackedClock, type Poll, type Timer } from './tracked-clock.ts';

/** How much longer than a poll BullMQ's watchdog waits, in ms. */
const WATCHDOG_GRACE = 1000;

let current: TrackedClock | undefined;
let isWatching = false;
/** The server's timers while the clock is real, with the functions that cancel them. */
const realTimers = new Map<Timer, () => void>();
/** The libraries' timers from the last fake clock, with the time that each had already waited. */
const parked = new Map<Timer, number>();
const users = new Set<object>();

/** Says whether a server has clients that need their timers. Timers are only carried over while one does. */
export function setClockUser(server: object, isUsing: boolean): void {
  if (isUsing) users.add(server);
  else users.delete(server);
}

/** Returns the installed fake clock, or undefined under real timers. */
export function followClock(): TrackedClock | undefined {
  if (!isWatching) watchFakeTimers(onTimersReplaced);
  isWatching = true;
  const fake = findFakeClock();
  if (fake === current?.fake) return current;

  const waited = new Map([...parked, ...(current ? leaveFakeClock(current) : leaveRealClock())]);
  parked.clear();
  current = fake && new TrackedClock(fake);
  updateNodeTimers();
  if (fake) flushBatchesEarly();
  if (users.size === 0) return current;
  for (const [timer, ms] of waited) {
    if (current) current.arm(timer, current.fake.now - ms);
    else if (timer.handle === undefined) armReal(timer, ms).unref?.();
    // A library's timer waits for the next fake clock, because the real clearTimeout could not cancel it.
    else parked.set(timer, ms);
  }
  return current;
}

function onTimersReplaced(): void {
  updateNodeTimers();
  // By then the runner has finished, but the test cannot have advanced the clock.
  void Promise.resolve().then(followClock);
}

/** Starts a timer of the server, which moves to whichever clock the test uses. Returns a function that cancels it. */
export function schedule(delay: number, callback: () => void, poll?: Poll): () => void {
  const clock = followClock();
  const timer: Timer = { kind: poll ? 'loop' : 'other', site: 'server', delay, callback, poll, startedAt: 0 };
  if (clock) clock.start(timer);
  else armReal(timer, 0);
  return () => {
    current?.clear(timer);
    realTimers.get(timer)?.();
    realTimers.delete(timer);
  };
}

/** In ms. Unlike `Date` and `performance`, no runner fakes this. */
export const realTime = (): number => Math.floor(process.uptime() * 1000);

function armReal(timer: Timer, waited: number): NodeJS.Timeout {
  const fire = (): void => {
    realTimers.delete(timer);
    timer.callback();
  };
  const [handle, clear] = [setTimeout(fire, timer.delay - waited), clearTimeout];
  timer.startedAt = realTime() - waited;
  realTimers.set(timer, () => clear(handle));
  return handle;
}

const timeWaited = ({ startedAt, delay }: Timer, now: number): number =>
  Math.max(0, Math.min(now - startedAt, delay - 1));

function leaveRealClock(): [Timer, number][] {
  const timers = [...realTimers.keys()];
  for (const cancel of realTimers.values()) cancel();
  realTimers.clear();
  return timers.map((timer) => [timer, timeWaited(timer, realTime())]);
}

function leaveFakeClock(clock: TrackedClock): [Timer, number][] {
  // A test that timed out leaves its advance() running, which must not affect the next test.
  clock.skipper?.stop();
  const { timers } = clock;
  const polls = timers.filter(({ poll }) => poll);
  // If its poll ended between two fake clocks, a watchdog would later drop a healthy connection.
  const isWatchdog = ({ startedAt, delay }: Timer): boolean =>
    polls.some((poll) => poll.startedAt === startedAt && Math.abs(delay - poll.delay - WATCHDOG_GRACE) <= 1);
  for (const timer of timers) clock.suspend(timer);
  return timers
    .filter((timer) => timer.handle === undefined || !isWatchdog(timer))
    .map((timer) => [timer, timeWaited(timer, clock.fake.now)]);
}

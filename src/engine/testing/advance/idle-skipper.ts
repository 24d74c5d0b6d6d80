import type { Timer, TrackedClock } from '../clock/tracked-clock.ts';
import type { QueueActivity } from './queue-activity.ts';
import type { StalledCheck } from './stalled-checks.ts';

/** How often to look for idle time, in ms. */
const PROBE_INTERVAL = 10_000;
/** Each worker polls this many times before a job is due, so that it shortens its last wait itself. */
const POLLS_TO_SPARE = 2;
/** A stand-in stops skipping this many cycles before any other timer fires. */
const CYCLES_TO_SPARE = 2;

interface Suspension {
  readonly periods: ReadonlyMap<Timer, number>;
  readonly checks: ReadonlyMap<QueueActivity, readonly (readonly [StalledCheck, Timer])[]>;
}

const isTimerOf = (check: StalledCheck, timer: Timer): boolean =>
  timer.kind === 'loop' && !timer.poll && timer.startedAt === check.at && timer.delay === check.interval;

/**
 * Takes BullMQ's polling off the clock once every loop has been through a whole cycle without changing anything. The
 * application's timers keep firing. Before a job is due, or as soon as a queue changes, each loop is put back at the
 * point in its cycle that it would have reached.
 *
 * Polls and stalled checks stay on the clock as stand-ins, which send nothing and skip cycles where they can. That keeps
 * their order among timers that are due in the same millisecond.
 */
export class IdleSkipper {
  readonly #clock: TrackedClock;
  readonly #servers: ReadonlySet<QueueActivity>;
  readonly #end: number;
  #quietSince = 0;
  #suspension: Suspension | undefined;
  /** When a timer without a stand-in next fires. */
  #nextFiring = -Infinity;
  /** When a stand-in last let its poll run. */
  #polledAt = NaN;
  #cancelAlarm: (() => void) | undefined;

  /** @param end when the clock will stop, in Unix ms */
  constructor(clock: TrackedClock, servers: ReadonlySet<QueueActivity>, end: number) {
    this.#clock = clock;
    this.#servers = servers;
    this.#end = end;
  }

  start(): void {
    this.#clock.skipper = this;
    this.interrupt();
    this.#probeLater();
  }

  stop(): void {
    this.wake();
    this.#cancelAlarm?.();
    this.#clock.skipper = undefined;
  }

  /** Call when something other than polling happens. */
  interrupt(): void {
    if (this.#suspension) this.#resume(this.#suspension);
    this.#quietSince = this.#clock.fake.now;
    for (const { checks } of this.#servers) checks.forget();
  }

  /** Puts the loops back, if they are suspended. */
  wake(): void {
    if (this.#suspension) this.interrupt();
  }

  get isPolling(): boolean {
    return this.#suspension !== undefined && this.#polledAt === this.#clock.fake.now;
  }

  /** Takes a loop's timer off the clock, or leaves it there as a stand-in. */
  skip(timer: Timer, period: number, isCheck = false): void {
    const { startedAt } = timer;
    timer.period = period;
    if (timer.poll || isCheck) timer.standIn = () => this.#skipCycles(timer, (timer.startedAt - startedAt) / period);
    else this.#clock.suspend(timer);
  }

  #setAlarm(time: number, callback: () => void): void {
    this.#cancelAlarm?.();
    this.#cancelAlarm = this.#clock.runAt(time, callback);
  }

  #probeLater(): void {
    this.#setAlarm(this.#clock.fake.now + PROBE_INTERVAL, () => {
      this.#probeLater();
      this.#suspendIfIdle();
    });
  }

  #suspendIfIdle(): void {
    const { now } = this.#clock.fake;
    const suspension = this.#findLoops(now);
    if (!suspension) return;
    const deadline = Math.min(...[...this.#servers].map((server) => server.findDeadline(this.#quietSince)));
    if (deadline <= now) return this.interrupt();
    const timers = [...suspension.periods.keys()];
    const longestPoll = Math.max(1, ...timers.filter(({ poll }) => poll).map(({ delay }) => delay));
    const fullChecks = [...this.#servers].map(({ checks }) => checks.findFirstFull(now));
    const until = Math.min(Math.min(deadline, ...fullChecks) - POLLS_TO_SPARE * longestPoll, this.#end - 1);
    // Resuming starts the wait for a quiet cycle again, so a short suspension would cost more than it saves.
    if (until <= now + 2 * Math.max(0, ...suspension.periods.values())) return;
    const checkTimers = new Set([...suspension.checks.values()].flat().map(([, timer]) => timer));
    for (const [timer, period] of suspension.periods) this.skip(timer, period, checkTimers.has(timer));
    // No stand-in skips at this instant, or it would overtake a loop that has just started its next cycle.
    this.#nextFiring = now;
    this.#suspension = suspension;
    this.#setAlarm(until, () => this.wake());
  }

  /** Returns undefined unless every timer that belongs to a loop is known to repeat without effect. */
  #findLoops(now: number): Suspension | undefined {
    // An overdue timer was removed by the runner's clearAllTimers().
    const timers = this.#clock.timers.filter(
      ({ kind, startedAt, delay }) => kind !== 'other' && startedAt + delay >= now,
    );
    const periods = new Map(timers.map((timer) => [timer, this.#findPeriod(timer)]));
    if ([...periods.values()].includes(0)) return undefined;

    const checks = new Map<QueueActivity, [StalledCheck, Timer][]>();
    for (const server of this.#servers) {
      const current = server.checks.findCurrent(now);
      const timersOf = (check: StalledCheck): Timer[] => timers.filter((timer) => isTimerOf(check, timer));
      // A check has no known timer if, for example, BullMQ was bundled into the application's own files.
      if (!current.every((check) => timersOf(check).length > 0 || check.at + check.interval === now)) return undefined;
      checks.set(
        server,
        current.flatMap((check) => timersOf(check).map((timer): [StalledCheck, Timer] => [check, timer])),
      );
    }
    const hasPoll = timers.some(({ poll }) => poll);
    return !hasPoll || timers.some(({ kind, poll }) => kind === 'loop' && !poll) ? { periods, checks } : undefined;
  }

  /** The length of a timer's cycle in ms, or 0 if it has not been through a quiet one. */
  #findPeriod({ kind, delay, startedAt, previous, poll }: Timer): number {
    if (poll?.isManual || !previous || previous.startedAt <= this.#quietSince) return 0;
    const period = startedAt - previous.startedAt;
    // A timer that is always cleared in time is a watchdog. One that fires in ioredis is a reconnect, so it must run.
    if (!previous.hasFired) return period <= delay ? period : 0;
    return kind === 'loop' && period === delay ? period : 0;
  }

  /** Moves a stand-in on, unless its poll has to run. @param skipped how many cycles it has skipped so far */
  #skipCycles(timer: Timer, skipped: number): boolean {
    const { now } = this.#clock.fake;
    if (this.#nextFiring < now) this.#nextFiring = this.#clock.findNextFiring();
    // Any other timer may add a job, so a worker that alternates must have skipped an even number of polls by then.
    if (timer.poll?.mayAlternate && skipped % 2 === 0 && now + timer.delay >= this.#clock.findNextFiring()) {
      this.#polledAt = now;
      return false;
    }
    const cycles = Math.max(0, Math.floor((this.#nextFiring - now) / timer.delay) - CYCLES_TO_SPARE - 1);
    this.#clock.arm(timer, now + cycles * timer.delay);
    timer.poll?.requeue();
    return true;
  }

  #resume({ checks }: Suspension): void {
    const { now } = this.#clock.fake;
    this.#suspension = undefined;
    for (const timer of this.#clock.timers) {
      const { period } = timer;
      if (!period) continue;
      const isInPlace = timer.standIn && timer.startedAt <= now;
      timer.standIn = timer.period = undefined;
      if (isInPlace) continue;
      this.#clock.suspend(timer);
      this.#clock.arm(timer, timer.startedAt + Math.floor((now - timer.startedAt) / period) * period);
    }
    for (const [server, pairs] of checks)
      server.checks.replay(pairs.map(([check, { startedAt }]) => ({ ...check, until: startedAt })));
    this.#probeLater();
  }
}

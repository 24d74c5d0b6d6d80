import type { ScheduledEvent, Scheduler } from '../scheduler.ts';

/** One wait of what may be a polling loop. */
interface Sleep {
  readonly event: ScheduledEvent;
  readonly startedAt: number;
  readonly onPostpone: ((ms: number, period: number) => void) | undefined;
}

interface Loop extends Sleep {
  readonly label: string;
  readonly period: number;
}

/** In ms. A busy run never looks for loops. */
const MIN_QUIET_TIME = 10_000;
/** Every loop runs at least once more before anything else happens, which brings its state up to date. */
const PERIODS_TO_SPARE = 2;
/** A worker with a concurrency above 1 alternates between two ways of waiting, so periods are skipped in pairs. */
const PERIODS_PER_CYCLE = 2;

/**
 * Skips idle time without changing a result. A loop that has repeated twice with the same period, while nothing else
 * happened, has its next wake-up postponed by a whole number of periods. Every loop therefore keeps its phase.
 *
 * Skipped polls are never sent, so the counters in lock tokens are lower and `stalled-check` is written less often. The
 * last write before a skip records how often it would have repeated, so the timeline can still show that key.
 *
 * Nothing is skipped with a skewed clock, or while a client is reconnecting. If a queue's workers have different values
 * of `stalledInterval`, time is only skipped between the checks of the slower workers.
 */
export class IdleSkipper {
  readonly #scheduler: Scheduler;
  /** Sleeps of the same kind and length, oldest first. Several loops can share a history. */
  readonly #histories = new Map<string, Sleep[]>();
  #quietSince = 0;
  #nextAttempt = MIN_QUIET_TIME;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Call when anything other than polling happens. */
  interrupt(): void {
    this.#histories.clear();
    this.#quietSince = this.#scheduler.now;
    this.#nextAttempt = this.#quietSince + MIN_QUIET_TIME;
  }

  /** Calls `start`, and notes that the event which it schedules may be part of a loop. */
  watch<T>(kind: string, start: () => T, onPostpone?: Sleep['onPostpone']): T {
    const scheduler = this.#scheduler;
    scheduler.onSchedule = (event) => {
      const label = `${kind} ${event.at - scheduler.now}`;
      if (!this.#histories.has(label)) this.#histories.set(label, []);
      this.#histories.get(label)!.push({ event, startedAt: scheduler.now, onPostpone });
    };
    try {
      return start();
    } finally {
      scheduler.onSchedule = undefined;
    }
  }

  /**
   * Call when no process can run.
   * @param findDeadline returns the first time from `since` at which something that is not an event can matter
   */
  skip(findDeadline: (since: number) => number): void {
    const { now } = this.#scheduler;
    if (now < this.#nextAttempt) return;
    const found = [...this.#histories].flatMap(([label, history]) => this.#findLoops(label, history));
    const loops = new Map(found.map((loop) => [loop.event, loop]));
    const longest = Math.max(1, ...found.map(({ period }) => period));
    const reserve = (PERIODS_TO_SPARE + PERIODS_PER_CYCLE) * longest;
    let horizon = this.#findFirstOther(loops);
    if (loops.size > 0 && horizon - now > reserve) {
      const deadline = findDeadline(this.#quietSince);
      if (deadline <= now) return this.interrupt();
      horizon = Math.min(horizon, deadline);
    }
    this.#nextAttempt = horizon;
    if (loops.size === 0 || horizon - now <= reserve) return;

    const span = horizon - now - PERIODS_TO_SPARE * longest;
    // In their own order, so that events which are due together stay in it.
    for (const event of [...this.#scheduler.pending()].filter((each) => loops.has(each))) {
      const { label, period, onPostpone } = loops.get(event)!;
      const shift = span - (span % (PERIODS_PER_CYCLE * period));
      this.#scheduler.postpone(event, shift);
      onPostpone?.(shift, period);
      this.#histories.delete(label);
    }
  }

  /** With n sleeps pending, each follows the one n places before it. Empty unless all of them keep a steady pace. */
  #findLoops(label: string, history: Sleep[]): Loop[] {
    const count = history.filter(({ event }) => this.#scheduler.isPending(event)).length;
    if (count === 0 || history.length < 3 * count) return [];
    history.splice(0, history.length - 3 * count);
    const gapAfter = (index: number): number => history[index + count]!.startedAt - history[index]!.startedAt;
    const loops = history.slice(-count).map((sleep, index) => ({ ...sleep, label, period: gapAfter(index + count) }));
    const isSteady = ({ event, period, startedAt }: Loop, index: number): boolean =>
      this.#scheduler.isPending(event) &&
      period === gapAfter(index) &&
      // Two loops cannot be told apart while one overtakes the other.
      loops.every((other) => other.startedAt !== startedAt || other.period === period);
    return loops.every(isSteady) ? loops : [];
  }

  #findFirstOther(loops: ReadonlyMap<ScheduledEvent, unknown>): number {
    for (const event of this.#scheduler.pending()) if (!loops.has(event)) return event.at;
    return Infinity;
  }
}

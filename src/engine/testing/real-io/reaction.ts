/** Observes what the application does in response to one event, before the event loop moves on. */
import { afterMicrotasks } from '../clock/fake-timers.ts';
import { TrackedClock } from '../clock/tracked-clock.ts';

export interface Reaction {
  /** How many of the promises that already existed were settled by the listeners, or 1 if any was settled later. */
  readonly settled: number;
  /** The last fake timer that the application started, if any. */
  readonly timer: unknown;
  /** Whether a job asked a stream for its next item, and is still waiting for it. */
  readonly isReading: boolean;
}

const observers = new Set<{ readonly newest: number; settled: number; reads: number }>();
let newest = 0;

/** The async id of the latest promise. */
export const newestPromise = (): number => newest;
export const newestFakeTimer = (): unknown => TrackedClock.lastApplicationTimer;

export function notePromise(id: number): void {
  newest = id;
}

export function noteSettled(id: number): void {
  if (observers.size > 0) for (const observer of observers) if (id <= observer.newest) observer.settled += 1;
}

/** Records that a job has begun to read from a stream. Returns the function to call when that read ends. */
export function noteRead(): () => void {
  const current = [...observers];
  for (const observer of current) observer.reads += 1;
  return () => current.forEach((observer) => (observer.reads -= 1));
}

/** Calls `emit` and returns its result. Calls `report` when the promise callbacks that it caused have run. */
export function observeReaction(emit: () => unknown, report: (reaction: Reaction) => void): unknown {
  const observer = { newest, settled: 0, reads: 0 };
  const earlierTimer = newestFakeTimer();
  observers.add(observer);
  try {
    return emit();
  } finally {
    const { settled } = observer;
    const finish = (): void => {
      observers.delete(observer);
      const timer = newestFakeTimer();
      report({
        isReading: observer.reads > 0,
        settled: settled || Math.min(observer.settled, 1),
        timer: timer === earlierTimer ? undefined : timer,
      });
    };
    // A stream may take a tick to pass the data on.
    afterMicrotasks(() => afterMicrotasks(finish));
  }
}

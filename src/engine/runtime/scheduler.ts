/** The virtual clock and its pending events. Times are whole ms since the start of the run. */
export class Scheduler {
  now = 0;
  readonly #events = new Map<number, Set<() => void>>();
  /** The keys of `#events`, latest first. */
  readonly #times: number[] = [];

  /** Infinity if nothing is pending. */
  get nextTime(): number {
    return this.#times.at(-1) ?? Infinity;
  }

  /** Events with the same time run in the order they were added. Returns a function that cancels the event. */
  schedule(time: number, callback: () => void): () => void {
    const at = Math.max(this.now, Math.ceil(time));
    const events = this.#events.get(at) ?? this.#addTime(at);
    const event = (): void => callback();
    events.add(event);
    return () => void events.delete(event);
  }

  /** Moves to `nextTime` and runs everything that is due. */
  advance(): void {
    this.now = this.#times.pop()!;
    for (const event of this.#events.get(this.now)!) event();
    this.#events.delete(this.now);
  }

  #addTime(at: number): Set<() => void> {
    let [low, high] = [0, this.#times.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#times[middle]! > at) low = middle + 1;
      else high = middle;
    }
    this.#times.splice(low, 0, at);
    const events = new Set<() => void>();
    this.#events.set(at, events);
    return events;
  }
}

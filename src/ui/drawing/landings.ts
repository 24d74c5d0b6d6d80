export interface Flight {
  /** The job that is moving. */
  readonly id?: string | undefined;
  /** Whether this move is the event itself, as opposed to making room for it. */
  readonly isLead?: boolean | undefined;
}

/** Tracks the moves in progress on a stage, so that their consequences can wait for them. */
export class Landings {
  readonly #flights = new Set<Flight>();
  readonly #checks = new Set<() => void>();

  /** Records that a move has started. @returns a function that records its end, and can be called twice */
  takeOff(flight: Flight): () => void {
    this.#flights.add(flight);
    return () => {
      if (this.#flights.delete(flight)) for (const check of this.#checks) check();
    };
  }

  /**
   * Calls `onLanded` when the moves in progress have ended. A job that leads waits only for its own move.
   * @returns a function that cancels the wait
   */
  wait(id: string | undefined, onLanded: () => void): () => void {
    let awaited: readonly Flight[] | undefined;
    const check = (): void => {
      if (awaited?.every((flight) => !this.#flights.has(flight)) && this.#checks.delete(check)) onLanded();
    };
    this.#checks.add(check);
    // The rest of the same render has yet to start its moves.
    queueMicrotask(() => {
      const own = [...this.#flights].filter((flight) => flight.isLead && id !== undefined && flight.id === id);
      awaited = own.length > 0 ? own : [...this.#flights];
      check();
    });
    return () => void this.#checks.delete(check);
  }
}

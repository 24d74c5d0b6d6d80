/** Pages post on this BroadcastChannel while the reader is interacting. */
export const ACTIVITY_CHANNEL = 'reader-activity';
/** How long after the last input the reader counts as idle. */
export const IDLE_MS = 3000;

/** Holds background work back while the reader is interacting. */
export class IdleGate {
  #idleAt = 0;

  recordActivity(): void {
    this.#idleAt = Date.now() + IDLE_MS;
  }

  /** Resolves when the reader is idle, or at `deadline` (Unix ms) if that is sooner. */
  async wait(deadline = Infinity): Promise<void> {
    const remaining = Math.min(this.#idleAt, deadline) - Date.now();
    if (remaining <= 0) return;
    await new Promise((resolve) => setTimeout(resolve, remaining));
    await this.wait(deadline);
  }
}

/** A promise for work in progress, or undefined if it finished synchronously. */
export type Pending = Promise<void> | undefined;

interface Listeners {
  readonly onError: (error: unknown) => void;
  /** Called when the last asynchronous task has finished. */
  readonly onIdle: () => void;
}

/** Runs tasks in order. An idle queue starts a task synchronously, so a press renders in the same frame. */
export class TaskQueue {
  readonly #listeners: Listeners;
  #pending: Pending;

  constructor(listeners: Listeners) {
    this.#listeners = listeners;
  }

  get pending(): Pending {
    return this.#pending;
  }

  /** The result never rejects: a failure goes to `onError`, and later tasks still run. */
  enqueue(task: () => Pending): Pending {
    const started = this.#pending ? this.#pending.then(task) : this.#start(task);
    const pending = started?.catch(this.#listeners.onError).then(() => {
      if (this.#pending !== pending) return;
      this.#pending = undefined;
      this.#listeners.onIdle();
    });
    this.#pending = pending;
    return pending;
  }

  #start(task: () => Pending): Pending {
    try {
      return task();
    } catch (error) {
      return void this.#listeners.onError(error);
    }
  }
}

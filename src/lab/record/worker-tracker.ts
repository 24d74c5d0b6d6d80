import type { WorkerState } from './run-record.ts';

/** The fields of BullMQ's `Worker` that decide whether it asks for jobs. */
const FIELDS = ['closing', 'paused', 'running', 'processFn', 'limitUntil', '_concurrency'] as const;
/** Past this, only changes that a program makes itself are kept. */
const MAX_RATE_LIMITED_STATES = 100_000;

type WatchedWorker = { readonly qualifiedName?: string } & Partial<Record<(typeof FIELDS)[number], unknown>>;

/** Follows the workers inside the processes, because Redis cannot see a worker's concurrency or that it is paused. */
export class WorkerTracker {
  readonly states: WorkerState[] = [];
  readonly #latest = new Map<WatchedWorker, WorkerState>();

  /** Records the changes to every worker made from one copy of BullMQ. */
  watch(prototype: object, getProcess: () => { readonly name: string; readonly now: number }): void {
    for (const field of FIELDS) {
      const values = new WeakMap<object, unknown>();
      const update = (worker: WatchedWorker, value: unknown): void => {
        if (values.get(worker) === value) return;
        values.set(worker, value);
        const { name, now } = getProcess();
        this.#observe(worker, name, now);
      };
      Object.defineProperty(prototype, field, {
        configurable: true,
        get(this: WatchedWorker): unknown {
          return values.get(this);
        },
        set(this: WatchedWorker, value: unknown): void {
          update(this, value);
        },
      });
    }
  }

  #observe(worker: WatchedWorker, process: string, from: number): void {
    const { qualifiedName: queue, processFn, _concurrency: slots } = worker;
    if (typeof queue !== 'string' || typeof slots !== 'number') return;
    let state = stateOf(worker);
    if (state === 'rate-limited' && this.states.length > MAX_RATE_LIMITED_STATES) state = 'running';
    const concurrency = processFn ? Math.ceil(slots) : undefined;
    const latest = this.#latest.get(worker);
    if (latest?.state === state && latest.concurrency === concurrency) return;
    const next = { queue, process, worker: latest?.worker ?? this.#latest.size, from, state, concurrency };
    if (latest?.from === from) {
      Object.assign(latest, next);
    } else {
      this.states.push(next);
      this.#latest.set(worker, next);
    }
  }
}

function stateOf({ closing, paused, running, processFn, limitUntil }: WatchedWorker): WorkerState['state'] {
  if (closing) return 'closed';
  if (paused) return 'paused';
  if (!processFn) return 'running';
  if (!running) return 'not-started';
  return limitUntil ? 'rate-limited' : 'running';
}

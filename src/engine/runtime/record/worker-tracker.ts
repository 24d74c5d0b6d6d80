import type { BusyPeriod, Mutable, WorkerState } from './run-record.ts';

/** The fields of BullMQ's `Worker` that decide whether it asks for jobs. */
const FIELDS = ['closing', 'paused', 'running', 'processFn', 'limitUntil', 'waiting', '_concurrency'] as const;
/** Past this, only changes that a program makes itself are kept. */
const MAX_ENTRIES = 20_000;
/** In ms. A shorter spell of waking or blocking is not worth an entry. */
const BRIEF = 10;

type WatchedWorker = { readonly qualifiedName?: string } & Partial<Record<(typeof FIELDS)[number], unknown>>;

/** Follows the workers inside the processes, because Redis cannot see a worker's concurrency or that it is paused. */
export class WorkerTracker {
  readonly states: WorkerState[] = [];
  readonly busyPeriods: BusyPeriod[] = [];
  /** The last two states of each worker, newest first. */
  readonly #recent = new Map<WatchedWorker, readonly [WorkerState, WorkerState?]>();
  readonly #latestBusy = new Map<string, Mutable<BusyPeriod>>();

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

  /** Call when a process's own code blocks its event loop. */
  addBusyPeriod(process: string, from: number, to: number): void {
    if (to === from || this.busyPeriods.length >= MAX_ENTRIES) return;
    let period = this.#latestBusy.get(process);
    if (period?.to !== from) {
      period = { process, from, to: from };
      this.#latestBusy.set(process, period);
    }
    if (period.to - period.from < BRIEF && to - period.from >= BRIEF) this.busyPeriods.push(period);
    period.to = to;
  }

  #observe(worker: WatchedWorker, process: string, from: number): void {
    const { qualifiedName: queue, processFn, _concurrency: slots } = worker;
    if (typeof queue !== 'string' || typeof slots !== 'number') return;
    let state = stateOf(worker);
    if ((state === 'rate-limited' || state === 'asleep') && this.states.length >= MAX_ENTRIES) state = 'running';
    const concurrency = processFn ? Math.ceil(slots) : undefined;
    const [latest, previous] = this.#recent.get(worker) ?? [];
    if (latest?.state === state && latest.concurrency === concurrency) return;
    const next = { queue, process, worker: latest?.worker ?? this.#recent.size, from, state, concurrency };
    const isBackAsleep = state === 'asleep' && previous?.state === state && previous.concurrency === concurrency;
    if (isBackAsleep && latest?.state === 'running' && from - latest.from < BRIEF) {
      // An idle worker wakes every few seconds, which would fill the record.
      this.states.splice(this.states.lastIndexOf(latest), 1);
      this.#recent.set(worker, [previous]);
    } else if (latest?.from === from) {
      Object.assign(latest, next);
    } else {
      this.states.push(next);
      this.#recent.set(worker, latest ? [next, latest] : [next]);
    }
  }
}

function stateOf({ closing, paused, running, processFn, limitUntil, waiting }: WatchedWorker): WorkerState['state'] {
  if (closing) return 'closed';
  if (paused) return 'paused';
  if (!processFn) return 'running';
  if (!running) return 'not-started';
  if (limitUntil) return 'rate-limited';
  return waiting ? 'asleep' : 'running';
}

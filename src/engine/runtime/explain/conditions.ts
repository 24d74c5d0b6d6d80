/** Turns the record into the periods in which something could keep a queue's jobs waiting. */
import { SECOND } from '#lib/time.ts';
import type { WorkerState } from '../record/run-record.ts';
import { intervalOf, lifeAt, splitDatabase, type Blocker, type Cause, type Interval, type Run } from './wait.ts';

/** `worker` is a worker that is taking jobs, with its concurrency as the limit. The rest are obstacles. */
export interface Condition extends Interval {
  readonly kind: Cause | 'worker';
  readonly process?: string;
  readonly limit?: number | undefined;
}

/** The longest that BullMQ's connections wait between two attempts to reconnect. */
const MAX_RECONNECT_DELAY = 20 * SECOND;

const KINDS: Readonly<Record<WorkerState['state'], Condition['kind']>> = {
  running: 'worker',
  asleep: 'worker',
  'rate-limited': 'worker',
  'not-started': 'worker-not-started',
  paused: 'worker-paused',
  closed: 'worker-closed',
};

/** Every run of a job on a queue. */
export function listActive(run: Run, queue: string): Blocker[] {
  const active: Blocker[] = [];
  for (const job of run.result.record.jobs) {
    if (job.queue !== queue) continue;
    for (const span of job.spans) if (span.state === 'active') active.push({ job, span, ...intervalOf(run, span) });
  }
  return active;
}

/** @param dueAt for a delayed job, because each worker judges that by its own clock */
export function listConditions(run: Run, queue: string, active: readonly Blocker[], dueAt?: number): Condition[] {
  const { holds, concurrencyLimits = [], busyPeriods = [] } = run.result.record;
  return [
    ...holds
      .filter((hold) => hold.queue === queue)
      .map(({ kind, isManual, from, to = Infinity }): Condition => {
        return { kind: kind === 'paused' ? 'queue-paused' : isManual ? 'manual-rate-limit' : 'limiter', from, to };
      }),
    ...concurrencyLimits
      .filter((limit) => limit.queue === queue)
      .map(({ limit, from, to = Infinity }): Condition => ({ kind: 'global-concurrency', limit, from, to })),
    ...busyPeriods.map((period): Condition => ({ kind: 'event-loop-blocked', ...period })),
    ...listWorkers(run, queue),
    ...listFaults(run, active, dueAt),
  ];
}

function listWorkers(run: Run, queue: string): Condition[] {
  const conditions: Condition[] = [];
  const nextChange = new Map<number, number>();
  for (const { worker, process, state, concurrency, from } of listStates(run, queue).toReversed()) {
    const endedAt = lifeAt(run, process, from)?.endedAt ?? Infinity;
    const isLast = !nextChange.has(worker);
    const to = state === 'closed' ? Infinity : Math.min(nextChange.get(worker) ?? Infinity, endedAt);
    nextChange.set(worker, from);
    conditions.push({ kind: KINDS[state], process, limit: concurrency, from, to });
    if (state === 'rate-limited' || state === 'asleep') conditions.push({ kind: `worker-${state}`, process, from, to });
    if (isLast && to < Infinity) conditions.push({ kind: 'process-ended', process, from: to, to: Infinity });
  }
  return conditions;
}

function listStates({ result }: Run, queue: string): WorkerState[] {
  const { workers, workerStates = [] } = result.record;
  const [name] = splitDatabase(queue);
  const here = workers.filter((worker) => worker.queue === queue);
  // Only Redis knows which database a worker uses.
  const elsewhere = new Set(workers.filter((worker) => splitDatabase(worker.queue)[0] === name).map((w) => w.process));
  for (const { process } of here) elsewhere.delete(process);
  const states = workerStates.filter((state) => state.queue === name && !elsewhere.has(state.process));
  // A program can also take jobs with commands of its own.
  const others = here
    .filter(({ process }) => !states.some((state) => state.process === process))
    .flatMap(({ process, from }) =>
      result.processes
        .filter((life) => life.name === process && (life.endedAt ?? Infinity) >= from)
        .map(({ startedAt }) => ({ queue, process, from: Math.max(from, startedAt) })),
    );
  return [...states, ...others.map((other, i): WorkerState => ({ ...other, worker: -1 - i, state: 'running' }))];
}

function listFaults(run: Run, active: readonly Blocker[], dueAt: number | undefined): Condition[] {
  const { faults } = run.spec;
  return faults.flatMap((fault): Condition[] => {
    if (!('ms' in fault)) return [];
    const { process, at: from, ms } = fault;
    const to = from + ms;
    if (fault.kind === 'freeze') {
      return [{ kind: 'frozen', process, from, to: Math.min(to, lifeAt(run, process, from)?.endedAt ?? to) }];
    }
    if (fault.kind === 'disconnect') {
      const backAt = active.reduce(
        (first, other) => (other.span.process === process && other.from >= to ? Math.min(first, other.from) : first),
        to + MAX_RECONNECT_DELAY,
      );
      return [
        { kind: 'disconnected', process, from, to },
        { kind: 'reconnecting', process, from: to, to: backAt },
      ];
    }
    if (dueAt === undefined || ms >= 0) return [];
    const later = faults.filter((other) => other.kind === 'skew' && other.process === process && other.at > from);
    return [{ kind: 'clock-behind', process, from, to: Math.min(dueAt - ms, ...later.map(({ at }) => at)) }];
  });
}

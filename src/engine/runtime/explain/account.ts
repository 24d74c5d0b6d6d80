import type { JobRecord, Span } from '../record/run-record.ts';
import { listActive, listConditions, type Condition } from './conditions.ts';
import { findReason } from './find-reason.ts';
import { sweep } from './sweep.ts';
import { intervalOf, isSameReason, lifeAt, NOTICEABLE } from './wait.ts';
import type { Blocker, Cause, Interval, Reason, Run, WaitPart } from './wait.ts';

/** A job in the active list takes up a slot only while the process that took it lives. */
interface Slot extends Interval {
  readonly holder: string;
}

/** What an ordinary round trip looks like, if it is short. */
const ROUND_TRIPS = new Set<Cause>(['unknown', 'worker-asleep']);
const BLOCKED_BY_JOBS = new Set<Cause>(['global-concurrency', 'slots-held', 'jobs-ahead', 'children', 'failed-child']);

/** Splits one of a job's spans into consecutive parts with a cause each. A span that is not a wait has none. */
export function accountForWait(run: Run, job: JobRecord, span: Span): WaitPart[] {
  const period = intervalOf(run, span);
  const parts = new Parts();
  if (span.state === 'waiting-children') {
    accountForChildren(run, job, period, parts);
  } else if (span.state === 'waiting' || span.state === 'delayed') {
    const readyAt = Math.min(Math.max(span.dueAt ?? period.from, period.from), period.to);
    if (readyAt > period.from) parts.add({ from: period.from, to: readyAt }, { cause: 'not-due' });
    if (readyAt < period.to) accountForQueue(run, job, span, { from: readyAt, to: period.to }, parts);
  }
  return parts.finish();
}

function accountForQueue(run: Run, job: JobRecord, span: Span, period: Interval, parts: Parts): void {
  const everyRun = listActive(run, job.queue);
  const runs = everyRun.filter(({ from, to }) => from <= period.to && to >= period.from);
  const slots = runs.map(({ from, to, span: { process } }): Slot => {
    return { from, to: Math.min(to, lifeAt(run, process, from)?.endedAt ?? to), holder: process };
  });
  const intervals = [...listConditions(run, job.queue, everyRun, span.dueAt), ...runs, ...slots];
  const conditions = new Set<Condition>();
  const active = new Set<Blocker>();
  const held = new Map<string, number>();
  let lastOvertakenAt = -Infinity;

  for (const step of sweep<Condition | Blocker | Slot>(intervals, period)) {
    for (const ended of step.ended) {
      if ('holder' in ended) held.set(ended.holder, held.get(ended.holder)! - 1);
      else if ('job' in ended) active.delete(ended);
      else conditions.delete(ended);
    }
    const taken: Blocker[] = [];
    for (const started of step.started) {
      if ('holder' in started) held.set(started.holder, (held.get(started.holder) ?? 0) + 1);
      else if ('job' in started) taken.push(started);
      else conditions.add(started);
    }
    for (const other of taken) {
      active.add(other);
      if (other.from >= period.from && other.span.order > span.order) lastOvertakenAt = other.from;
    }

    let reason = findReason({ conditions: [...conditions], activeCount: active.size, held });
    // A worker fills its free slots one round trip at a time.
    const isFilling = ROUND_TRIPS.has(reason.cause) && step.to - lastOvertakenAt < NOTICEABLE;
    if (isFilling || (reason.cause === 'slots-held' && lastOvertakenAt > -Infinity)) reason = { cause: 'jobs-ahead' };
    parts.add(step, reason, active, taken);
  }
}

function accountForChildren(run: Run, parent: JobRecord, period: Interval, parts: Parts): void {
  const unfinished = listChildren(run, parent).flatMap((job) =>
    job.spans
      .filter(({ state }) => state !== 'completed' && (state !== 'failed' || !job.onFailure))
      .map((span): Blocker => ({ job, span, ...intervalOf(run, span) })),
  );
  const pending = new Set<Blocker>();
  const failed = new Set<Blocker>();
  const setOf = ({ span }: Blocker): Set<Blocker> => (span.state === 'failed' ? failed : pending);
  for (const step of sweep(unfinished, period)) {
    for (const child of step.ended) setOf(child).delete(child);
    for (const child of step.started) setOf(child).add(child);
    const blockers = failed.size > 0 ? failed : pending;
    const cause = failed.size > 0 ? 'failed-child' : pending.size > 0 ? 'children' : 'unknown';
    parts.add(
      step,
      { cause },
      blockers,
      step.started.filter((child) => blockers.has(child)),
    );
  }
}

export function listChildren({ result }: Run, { queue, id }: JobRecord): JobRecord[] {
  return result.record.jobs.filter(({ parent }) => parent?.id === id && parent.queue === queue);
}

/** The job whose `removeOnComplete` or `removeOnFail` limit removed this one. */
export function findRemover({ result }: Run, { queue, removedBy, removedAt }: JobRecord): JobRecord | undefined {
  if (removedBy === undefined) return undefined;
  return result.record.jobs.find(
    (other) => other.id === removedBy && other.queue === queue && other.spans.some(({ from }) => from === removedAt),
  );
}

/** Joins consecutive steps that have the same reason. */
class Parts {
  readonly #parts: (Reason & { from: number; to: number; blockers: Blocker[] })[] = [];

  /** @param added those of the blockers that the previous step did not have */
  add({ from, to }: Interval, reason: Reason, blockers: Iterable<Blocker> = [], added: readonly Blocker[] = []): void {
    const last = this.#parts.at(-1);
    const hasBlockers = BLOCKED_BY_JOBS.has(reason.cause);
    if (last && isSameReason(last, reason)) {
      last.to = to;
      if (hasBlockers) for (const blocker of added) last.blockers.push(blocker);
    } else {
      this.#parts.push({ ...reason, from, to, blockers: hasBlockers ? [...blockers] : [] });
    }
  }

  finish(): WaitPart[] {
    return this.#parts.map((part) =>
      ROUND_TRIPS.has(part.cause) && part.to - part.from < NOTICEABLE ? { ...part, cause: 'round-trip' } : part,
    );
  }
}

/** What a job’s fields show about its past runs. */
import { quantity } from '#lib/words.ts';
import { formatDuration } from '#lib/time.ts';
import { isBelievable } from '#engine/queue/index.ts';
import { countTraces, numberField, parseOptions } from '../../facts/model/job-fields.ts';
import type { PastedKey } from '../../facts/model/pasted-key.ts';
import { LESSONS } from '../../lessons.ts';
import type { Finding } from '../finding.ts';

export interface Status extends Partial<Omit<Finding, 'title'>> {
  /** Completes “The job `a` …”. */
  readonly predicate: string;
}

/** A start within this many ms of the due time is no cause for a warning. */
const START_TOLERANCE = 5000;

/** How a finished job with a `failedReason` ended. A successful retry keeps the earlier attempt’s error. */
export function outcomeAfterError(hash: PastedKey): 'completed' | 'failed' | undefined {
  const result = hash.field('returnvalue');
  if ((result ?? 'null') !== 'null') return 'completed';
  if (hash.field('failedReason')?.startsWith('job stalled more than')) return 'failed';
  if (result === undefined) return undefined;
  // Only a stored hash has `atm`. A dumped job also has a null result if it failed.
  if (hash.field('atm')) return result === null ? 'failed' : 'completed';
  const made = numberField(hash, 'attemptsMade') ?? 0;
  const errors = countTraces(hash.field('stacktrace'));
  if (made > 1 && errors > 0 && errors !== made) return undefined;
  // BullMQ counts a successful attempt, but Bull doesn’t.
  const hasOnlyFailed = hash.field('attemptsStarted') ? made <= Math.max(errors, 1) : made === 0;
  return hasOnlyFailed || made >= (parseOptions(hash.field('opts'))?.attempts ?? Infinity) ? 'failed' : undefined;
}

/** Describes a job’s stalls, its restarts or the timing of its only start. Anything unusual is a warning. */
export function describeStart(hash: PastedKey): Status | undefined {
  const stalls = numberField(hash, 'stc', 'stalledCounter');
  if (stalls) {
    return {
      id: 'job-stalled',
      severity: 'warning',
      predicate: `stalled ${stalls === 1 ? 'once' : quantity(stalls, 'time')}`,
      evidence: ['A job that loses its lock is requeued, so its handler may have run more than once.'],
      fix: 'Check whether the handler blocks the event loop, or whether a worker crashed or was restarted.',
      lesson: LESSONS.runsTwice,
    };
  }
  // Each start overwrites `processedOn`, so a retry would look late.
  const starts = numberField(hash, 'ats', 'attemptsStarted');
  const attempts = starts ?? numberField(hash, 'atm', 'attemptsMade') ?? 0;
  if (attempts > 1) return { predicate: `started at least ${quantity(attempts, 'time')}` };
  return !starts && (hash.field('failedReason') || countTraces(hash.field('stacktrace'))) ? undefined : timeStart(hash);
}

function timeStart(hash: PastedKey): Status | undefined {
  const [added = 0, started = 0] = [numberField(hash, 'timestamp'), numberField(hash, 'processedOn')];
  if (!isBelievable(added) || !isBelievable(started)) return undefined;
  // The `delay` field is reset when the job leaves `delayed`, but `opts` keeps the original.
  const options = parseOptions(hash.field('opts'));
  const due = Math.max(added, added + (options?.delay ?? 0), options?.prevMillis ?? 0);
  const gap = formatDuration(Math.abs(started - due), 'coarse');
  const predicate = `started ${gap} ${started < due ? 'before' : 'after'} it was ${due > added ? 'due' : 'added'}`;
  if (Math.abs(started - due) < START_TOLERANCE) return { predicate };
  if (started < due) {
    return {
      id: 'job-early',
      severity: 'warning',
      predicate,
      evidence: [started >= added && 'Calling `promote()` or `changeDelay()` can make a job start early.'],
      fix: 'Compare the clocks of the producer and the workers.',
      lesson: LESSONS.clockSkew,
    };
  }
  return {
    id: 'job-late',
    severity: 'warning',
    predicate,
    evidence: [
      !options && 'The paste doesn’t show its `opts`, so this wait may include an intended delay.',
      'The job doesn’t record why it waited. The gap also includes any earlier run, changed delay, wait for child jobs or difference between clocks.',
    ],
    fix: 'Check whether the workers were stopped, busy or rate-limited at the time, or the queue was paused.',
    lesson: LESSONS.jobAge,
  };
}

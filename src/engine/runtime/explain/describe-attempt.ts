/** Describes a job's runs and its failure, counting attempts as BullMQ does. */
import { quantity } from '#lib/words.ts';
import type { JobRecord, Span } from '../record/run-record.ts';
import { describeFault, roughTime } from './labels.ts';
import type { Explanation } from './lessons.ts';
import { intervalOf, lifeAt, overlaps, type Run } from './wait.ts';

export function describeAttempt(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const { from, to } = intervalOf(run, span);
  if (span.failure === 'deferred') {
    return { text: `${span.process} failed it without running the handler, with “${span.error}”.` };
  }
  const held = `${span.attempt ? `Attempt ${span.attempt}: ` : ''}${span.process} held it for ${roughTime(to - from)}`;
  const { ending, sequel, lesson } = describeEnding(run, job, index);
  return { text: [`${held}${ending}.`, ...describeFaults(run, span), ...(sequel ? [sequel] : [])].join(' '), lesson };
}

function describeEnding(
  run: Run,
  job: JobRecord,
  index: number,
): { ending: string; sequel?: string } & Pick<Explanation, 'lesson'> {
  const span = job.spans[index]!;
  const next = job.spans[index + 1];
  if (span.outcome === 'completed') return { ending: '' };
  if (span.outcome === 'failed') return { ending: `, and it failed${span.error ? ` with “${span.error}”` : ''}` };
  if (span.outcome === 'stalled') {
    const sequel = 'Its lock expired, so the stalled-job check put it back. A stall uses no attempt.';
    return { ending: '', sequel, lesson: 'stalled' };
  }
  if (span.to === undefined) {
    const isOrphan = (lifeAt(run, span.process, span.from)?.endedAt ?? Infinity) < run.result.endedAt;
    const sequel = 'Its process had ended, so it stays active until a worker’s stalled-job check finds it.';
    return { ending: ', until the run ended', ...(isOrphan && { sequel, lesson: 'stuckActive' as const }) };
  }
  if (!next || span.attempt) return { ending: ' without finishing it' };
  const sequel = 'No attempt was used.';
  if (next.state === 'delayed')
    return { ending: ', then postponed it with moveToDelayed()', sequel, lesson: 'postpone' };
  if (next.state === 'waiting-children') return { ending: ', then called moveToWaitingChildren()', sequel };
  const isLimited = run.result.record.holds.some(
    ({ queue, kind, from, to = Infinity }) =>
      queue === job.queue && kind === 'rate-limited' && from <= next.from && next.from < to,
  );
  return isLimited
    ? { ending: ', then put it back because the queue was rate-limited', sequel, lesson: 'rateLimit' }
    : { ending: ', then put it back in the queue', sequel };
}

function describeFaults(run: Run, span: Span): string[] {
  return run.spec.faults
    .filter((fault) => {
      const to = fault.at + ('ms' in fault ? fault.ms : 0) + 1;
      return (
        fault.kind !== 'skew' &&
        fault.process === span.process &&
        overlaps({ from: fault.at, to }, intervalOf(run, span))
      );
    })
    .map((fault) => `At ${roughTime(fault.at)}, ${fault.process} was ${describeFault(fault)}.`);
}

/** Says why a failed job was not retried. */
export function describeFailure(job: JobRecord, index: number): Explanation {
  const { attempt: made, failure, error = '' } = job.spans[index - 1] ?? {};
  const { maxAttempts, hasBackoff } = job;
  if (made === undefined) return { text: 'Moved to the failed set without an attempt.', lesson: 'failed' };
  if (failure === 'deferred') {
    return error.includes('stalled more than')
      ? {
          text: 'Failed without a retry, because it had stalled more often than maxStalledCount allows.',
          lesson: 'stalledTooOften',
        }
      : { text: 'Failed without a retry, because a child with failParentOnFailure had failed.', lesson: 'stuckParent' };
  }
  if (maxAttempts !== undefined && made < maxAttempts) {
    const reason =
      failure === 'unrecoverable'
        ? 'It was not retried, because the handler threw an UnrecoverableError.'
        : 'The record does not show why it was not retried. The possible causes are a subclass of UnrecoverableError, a backoff strategy that returned -1 and maxStartedAttempts.';
    return { text: `Failed on attempt ${made} of ${maxAttempts}. ${reason}`, lesson: 'failed' };
  }
  const failed = made === 1 ? 'Failed on its only attempt.' : `Failed after ${quantity(made, 'attempt')}.`;
  if (maxAttempts !== undefined) {
    return {
      text: `${failed} It was not retried, because its attempts option is ${maxAttempts} and none were left.`,
      lesson: 'failed',
    };
  }
  const reason = `It was not retried, because it has no attempts option${hasBackoff ? ', and backoff does nothing without one' : ''}.`;
  const unrecoverable = failure ? ' An UnrecoverableError would have prevented a retry in any case.' : '';
  return { text: `${failed} ${reason}${unrecoverable}`, lesson: hasBackoff ? 'noBackoff' : 'failed' };
}

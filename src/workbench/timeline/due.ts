import { code, quantity } from '#lib/words.ts';
import { least } from 'd3-array';
import { jobLabel, type JobRecord, type Run, type Span } from '#engine/runtime/index.ts';
import { describeTimeAfterRun } from './clock.ts';
import { lookOf, type Look } from './format.ts';

/** Even an idle worker needs a few round trips to promote a job, so it is not overdue until this many ms have passed. */
const PROMOTION_TIME = 10;

/** A part of a span that is drawn as one bar. */
export interface Phase {
  readonly span: Span;
  readonly look: Look;
  readonly from: number;
  /** Missing if it lasted until the end. */
  readonly to: number | undefined;
}

/** Splits a delayed span at its due time, if the job stayed delayed after it. @param end when the record ends */
export function phasesOf(span: Span, end: number): Phase[] {
  const whole: Phase = { span, look: lookOf(span), from: span.from, to: span.to };
  const due = Math.max(span.dueAt ?? Infinity, span.from);
  if ((span.to ?? end) - due <= PROMOTION_TIME) return [whole];
  const overdue: Phase = { ...whole, look: 'overdue', from: due };
  return due === span.from ? [overdue] : [{ ...whole, to: due }, overdue];
}

/** The due time of a span, unless the job left early or the record ended first. */
export function reachedDueTime({ from, to, dueAt }: Span, end: number): number | undefined {
  return dueAt !== undefined && dueAt >= from && dueAt <= (to ?? end) ? dueAt : undefined;
}

/** When a job that is still delayed is due, if that is after `end`. */
export function dueAfter({ spans }: JobRecord, end: number): number | undefined {
  const { to, dueAt } = spans.at(-1)!;
  return to === undefined && dueAt !== undefined && dueAt > end ? dueAt : undefined;
}

/** Says when the first of the jobs that the run was too short for is due. Names are in backticks. */
export function describeNextDue(run: Run): string | undefined {
  const { record, endedAt } = run.result;
  if (record.jobsEndAt !== undefined) return undefined;
  const later = record.jobs.filter((job) => dueAfter(job, endedAt) !== undefined);
  const next = least(later, (job) => dueAfter(job, endedAt)!);
  if (!next) return undefined;
  const at = dueAfter(next, endedAt)!;
  const others = later.length - 1;
  const when = describeTimeAfterRun(run, at);
  const rest = others > 0 ? ` ${quantity(others, 'other job')} ${others === 1 ? 'is' : 'are'} not due yet either.` : '';
  return `${code(jobLabel(next))} is due ${when}.${rest}`;
}

import { formatDuration } from '#lib/time.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { Hold, JobRecord, JobState, Span } from '#engine/runtime/record/run-record.ts';
import type { Fault } from '#engine/runtime/run-spec.ts';

/** Rounds away the stray milliseconds that round trips add to a longer time. */
export function roughTime(ms: number): string {
  const unit = ms < 1000 ? 1 : ms < 3000 ? 10 : 100;
  return formatDuration(Math.round(ms / unit) * unit);
}

/** To two significant digits, but without rounding a whole number: `0.0021`, `3.5`, `128`. */
export function roughNumber(value: number): string {
  return value.toLocaleString('en-GB', value < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 });
}

/** What a bar can be labelled with, longest first. */
export function lengthLabels(label: string, from: number, to: number | undefined): string[] {
  return to === undefined || to - from < 1 ? [label] : [`${label} ${roughTime(to - from)}`, roughTime(to - from)];
}

export function isScheduled({ id }: JobRecord): boolean {
  return id.startsWith('repeat:');
}

/** Whether the id is a UUID, as it is for the jobs of a flow. */
export function hasRandomId({ id }: JobRecord): boolean {
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(id);
}

/** A scheduler's ids are long and differ only in a timestamp, so they are left out. A UUID is cut to four digits. */
export function jobLabel(job: JobRecord): string {
  const { name, id } = job;
  return id === name || isScheduled(job) ? name : `${name} #${hasRandomId(job) ? id.slice(0, 4) : id}`;
}

/** For a bar that is too narrow for {@link jobLabel}. */
export function shortLabel(job: JobRecord): string {
  return hasRandomId(job) || isScheduled(job) ? job.name : `#${job.id}`;
}

/** What a bar shows: a job's state, how an attempt went wrong, a delay past its due time, or a hold on a queue. */
export type Look = JobState | 'stalled' | 'overdue' | Hold['kind'];

export function lookOf({ state, outcome }: Span): Look {
  return outcome === 'failed' || outcome === 'stalled' ? outcome : state;
}

export const LOOKS: Readonly<Record<Look, { readonly label: string; readonly tone: Tone }>> = {
  'waiting-children': { label: 'waiting for children', tone: 'priority-2' },
  delayed: { label: 'delayed', tone: 'due' },
  overdue: { label: 'overdue', tone: 'arrival' },
  waiting: { label: 'waiting', tone: 'arrival' },
  active: { label: 'active', tone: 'success' },
  stalled: { label: 'stalled', tone: 'lost' },
  failed: { label: 'failed', tone: 'lost' },
  completed: { label: 'completed', tone: 'success' },
  paused: { label: 'paused', tone: 'muted' },
  'rate-limited': { label: 'rate-limited', tone: 'priority' },
};

export function describeFault(fault: Fault): string {
  if (fault.kind === 'skew') return `clock ${formatDuration(Math.abs(fault.ms))} ${fault.ms < 0 ? 'behind' : 'ahead'}`;
  if ('ms' in fault) return `${fault.kind === 'freeze' ? 'frozen' : 'disconnected'} for ${formatDuration(fault.ms)}`;
  return { start: 'started', kill: 'killed', sigterm: 'sent SIGTERM' }[fault.kind];
}

import {
  hasRandomId,
  isScheduled,
  roughTime,
  type Hold,
  type JobRecord,
  type JobState,
  type Span,
} from '#engine/runtime/index.ts';
import type { Tone } from '#ui/drawing/index.ts';

/** To two significant digits, but without rounding a whole number: `0.0021`, `3.5`, `128`. */
export function roughNumber(value: number): string {
  return value.toLocaleString('en-GB', value < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 });
}

/** What a bar can be labelled with, longest first. */
export function lengthLabels(label: string, from: number, to: number | undefined): string[] {
  return to === undefined || to - from < 1 ? [label] : [`${label} ${roughTime(to - from)}`, roughTime(to - from)];
}

/** For a bar that is too narrow for `jobLabel`. */
export function shortLabel(job: JobRecord): string {
  return hasRandomId(job) || isScheduled(job) ? job.name : `#${job.id}`;
}

/** What a bar shows: a job's state, how an attempt went wrong, a delay past its due time, or a hold on a queue. */
export type Look = JobState | 'stalled' | 'overdue' | Hold['kind'];

export function lookOf({ state, outcome }: Span): Look {
  return outcome === 'failed' || outcome === 'stalled' ? outcome : state;
}

export const LOOKS: Readonly<Record<Look, { readonly label: string; readonly tone: Tone }>> = {
  'waiting-children': { label: 'waiting for children', tone: 'muted' },
  delayed: { label: 'delayed', tone: 'due' },
  overdue: { label: 'overdue', tone: 'lost' },
  waiting: { label: 'waiting', tone: 'muted' },
  active: { label: 'active', tone: 'ink' },
  stalled: { label: 'stalled', tone: 'lost' },
  failed: { label: 'failed', tone: 'lost' },
  completed: { label: 'completed', tone: 'success' },
  paused: { label: 'paused', tone: 'muted' },
  'rate-limited': { label: 'rate-limited', tone: 'warning' },
};

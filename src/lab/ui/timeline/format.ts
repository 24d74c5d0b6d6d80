import { formatDuration } from '#lib/time.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { JobRecord, JobState, Span } from '../../record/run-record.ts';
import type { Fault } from '../../runtime/run-spec.ts';

/** Rounds away the stray milliseconds that round trips add to a longer time. */
export function roughTime(ms: number): string {
  const unit = ms < 1000 ? 1 : ms < 3000 ? 10 : 100;
  return formatDuration(Math.round(ms / unit) * unit);
}

/** A scheduler's ids are long and differ only in a timestamp, so they are left out. */
export function jobLabel({ name, id }: JobRecord): string {
  return id === name || id.startsWith('repeat:') ? name : `${name} #${id}`;
}

/** A state, or how an attempt ended if it went wrong. */
export type Look = JobState | 'stalled';

export function lookOf({ state, outcome }: Span): Look {
  return outcome === 'failed' || outcome === 'stalled' ? outcome : state;
}

export const LOOKS: Readonly<Record<Look, { readonly label: string; readonly tone: Tone }>> = {
  'waiting-children': { label: 'waiting for children', tone: 'priority-2' },
  delayed: { label: 'delayed', tone: 'due' },
  waiting: { label: 'waiting', tone: 'arrival' },
  active: { label: 'active', tone: 'success' },
  stalled: { label: 'stalled', tone: 'lost' },
  failed: { label: 'failed', tone: 'lost' },
  completed: { label: 'completed', tone: 'success' },
};

export function describeFault(fault: Fault): string {
  if (fault.kind === 'skew') return `clock ${formatDuration(Math.abs(fault.ms))} ${fault.ms < 0 ? 'behind' : 'ahead'}`;
  if ('ms' in fault) return `${fault.kind === 'freeze' ? 'frozen' : 'disconnected'} for ${formatDuration(fault.ms)}`;
  return { start: 'started', kill: 'killed', sigterm: 'sent SIGTERM' }[fault.kind];
}

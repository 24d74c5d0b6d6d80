import { grouped } from '#redis/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { JobRecord, JobState, Span } from '../../record/run-record.ts';
import type { Fault } from '../../runtime/run-spec.ts';

/** A time or duration to the millisecond, such as `40 ms`, `3.002 s` or `1 h 5 min`. */
export function formatTime(time: number): string {
  const ms = Math.round(time);
  if (ms < 0) return `−${formatTime(-ms)}`;
  if (ms < 1000) return ms === 0 ? '0 s' : `${ms} ms`;
  const parts = { h: Math.floor(ms / 3_600_000), min: Math.floor(ms / 60_000) % 60, s: (ms % 60_000) / 1000 };
  return Object.entries(parts)
    .flatMap(([unit, amount]) => (amount > 0 ? `${amount} ${unit}` : []))
    .join(' ');
}

/** Like `formatTime`, but rounds away the stray milliseconds that round trips add to a longer time. */
export function roughTime(ms: number): string {
  const unit = ms < 1000 ? 1 : ms < 3000 ? 10 : 100;
  return formatTime(Math.round(ms / unit) * unit);
}

export function countOf(count: number, noun: string): string {
  return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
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
  if (fault.kind === 'skew') return `clock ${formatTime(Math.abs(fault.ms))} ${fault.ms < 0 ? 'behind' : 'ahead'}`;
  if ('ms' in fault) return `${fault.kind === 'freeze' ? 'frozen' : 'disconnected'} for ${formatTime(fault.ms)}`;
  return { start: 'started', kill: 'killed', sigterm: 'sent SIGTERM' }[fault.kind];
}

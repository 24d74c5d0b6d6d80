import { formatDuration } from '#lib/time.ts';
import type { JobRecord } from '../record/run-record.ts';
import type { Fault } from '../run-spec.ts';

/** Rounds away the stray milliseconds that round trips add to a longer time. */
export function roughTime(ms: number): string {
  const unit = ms < 1000 ? 1 : ms < 3000 ? 10 : 100;
  return formatDuration(Math.round(ms / unit) * unit);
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

export function describeFault(fault: Fault): string {
  if (fault.kind === 'skew') return `clock ${formatDuration(Math.abs(fault.ms))} ${fault.ms < 0 ? 'behind' : 'ahead'}`;
  if ('ms' in fault) return `${fault.kind === 'freeze' ? 'frozen' : 'disconnected'} for ${formatDuration(fault.ms)}`;
  return { start: 'started', kill: 'killed', sigterm: 'sent SIGTERM' }[fault.kind];
}

/** The one rule for the face and colour of a job that has a due time. Any lateness that a label shows, the face shows too. */
import type { JobState } from './job-shapes.ts';

/** A job that is this late, in ms, is furious. */
const VERY_LATE = 120_000;

/** How a job looks while it waits. @param lateness in ms, and negative until it is due */
export function stateWhileWaiting(lateness: number): JobState {
  if (lateness <= 0) return lateness < 0 ? 'waiting' : 'ready';
  return lateness < VERY_LATE ? 'late' : 'starved';
}

/** How a job looks once a worker has taken it. @param lateness in ms, when it was taken */
export const stateOnceTaken = (lateness: number): JobState => (lateness > 0 ? stateWhileWaiting(lateness) : 'finished');

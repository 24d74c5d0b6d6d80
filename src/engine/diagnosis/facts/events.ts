/** Names the events that a snapshot stores as letters, and counts them. Lists of events are newest first. */

const EVENT_NAMES = {
  n: 'added',
  /** An add that was ignored, because a job already had its id. */
  d: 'duplicate',
  w: 'ready',
  /** A start that is still running, or that ended with the job completing or failing for good. */
  a: 'started',
  /** A start that ended with the job being retried or postponed. */
  r: 'requeued',
  /** A start that was requeued, but whose job has since succeeded. */
  s: 'recovered',
  c: 'completed',
  f: 'failed',
  p: 'promoted',
  /** The job left `delayed` more than 5 seconds before it was due. */
  e: 'promoted-early',
} as const;

export type QueueEvent = (typeof EVENT_NAMES)[keyof typeof EVENT_NAMES];

/** Every start is exactly one of these. */
export const STARTS: readonly QueueEvent[] = ['started', 'requeued', 'recovered'];
/** The ways in which a job finishes for good. */
export const FINISHES: readonly QueueEvent[] = ['completed', 'failed'];

/** @param letters a snapshot’s `history`, which its schema has validated */
export function decodeEvents(letters: string): QueueEvent[] {
  return Array.from(letters, (letter) => EVENT_NAMES[letter as keyof typeof EVENT_NAMES]);
}

export function filterEvents(events: readonly QueueEvent[], ...names: QueueEvent[]): QueueEvent[] {
  return events.filter((event) => names.includes(event));
}

export function countEvents(events: readonly QueueEvent[], ...names: QueueEvent[]): number {
  return filterEvents(events, ...names).length;
}

/** By how much the events raised the number of unfinished jobs, if none was removed. */
export function countUnfinished(events: readonly QueueEvent[]): number {
  return countEvents(events, 'added') - countEvents(events, ...FINISHES);
}

/** How many of the latest events in a row have one of these names. */
export function countStreak(events: readonly QueueEvent[], ...names: QueueEvent[]): number {
  const end = events.findIndex((event) => !names.includes(event));
  return end === -1 ? events.length : end;
}

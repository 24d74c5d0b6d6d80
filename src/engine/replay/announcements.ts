import type { Position } from './stepping.ts';

/** Text for a live region. `turn` increases each time, so that a repeated sentence is read out again. */
export interface Announcement {
  readonly text: string;
  readonly turn: number;
}

export const AT_START = 'Back at the start.';

/** Returns `previous` if there is no new text. */
export function nextAnnouncement(previous: Announcement, text: string | undefined): Announcement {
  return text === undefined ? previous : { text, turn: previous.turn + 1 };
}

export function describeStep({ position, length }: Position, sentence: string): string {
  return `Step ${position} of ${length}. ${sentence}`;
}

export function describeStop(completed: number, requested: number, reason: string): string {
  return `${requested <= 1 ? 'This step did not run' : `Stopped at step ${completed} of ${requested}`}: ${reason}.`;
}

export function describeFailure(error: unknown): string {
  const reason = error instanceof Error ? error.message : String(error);
  return `This step failed and was undone: ${reason.replace(/\.$/, '')}.`;
}

export function describeBadLink(linkName: string, problem: string, isPartial: boolean): string {
  return `${linkName} could not be read: ${problem}. ${isPartial ? 'The other steps were replayed' : 'Showing the initial state instead'}.`;
}

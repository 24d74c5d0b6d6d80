/** How far a reader is through one card of the home page, and where the card should take them. */
import type { Progress } from '#progress/progress.ts';
import { hasBegun, markOf, nextStop, type Mark, type Stop } from '#progress/stops.ts';
import { count } from '#lib/words.ts';

export interface Link {
  readonly label: string;
  /** Without the site's base path. */
  readonly url: string;
}

/** The part of a card that is sent to the browser. */
export interface Track {
  readonly name: string;
  readonly url: string;
  /** One for each segment, all of the same kind. */
  readonly stops: readonly Stop[];
  /** The round to offer once every stop is done. */
  readonly review?: string | undefined;
}

export interface TrackState {
  readonly marks: readonly Mark[];
  /** `6 lessons`, or `2 of 6 lessons read`. */
  readonly summary: string;
  readonly action: Link;
}

const VERBS = {
  lesson: 'read',
  page: 'read',
  task: 'done',
  level: 'solved',
  step: 'passed',
  incident: 'resolved',
} as const;

export function trackState(progress: Progress, track: Track): TrackState {
  const { kind } = track.stops[0]!;
  const marks = track.stops.map((stop) => markOf(progress, stop));
  const total = count(marks.length, kind);
  const done = marks.filter(Boolean).length;
  return {
    marks,
    summary: done > 0 ? `${done} of ${total} ${VERBS[kind]}` : total,
    action: chooseAction(progress, track),
  };
}

function chooseAction(progress: Progress, { url, stops, review }: Track): Link {
  const next = nextStop(progress, stops);
  if (!next) return review ? { label: 'Review', url: review } : { label: 'Revisit', url };
  return hasBegun(progress, stops) ? { label: 'Continue', url: next.url } : { label: 'Start', url };
}

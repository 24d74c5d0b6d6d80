/** How far a reader is through one card of the home page, and where the card should take them. */
import { isStepPassed } from '#progress/build-steps.ts';
import { isRead, nextUnread } from '#progress/completion.ts';
import { isSolved } from '#progress/exercises.ts';
import { pageProgress, type Progress } from '#progress/progress.ts';
import { count } from '#lib/words.ts';

export interface Link {
  readonly label: string;
  /** Without the site's base path. */
  readonly url: string;
}

/** One segment of a card. */
export interface Part {
  /** What progress calls it: a lesson's path, or the name of a task, step or incident. */
  readonly id: string;
  readonly url: string;
}

/** The part of a card that is sent to the browser. */
export interface Track {
  readonly name: string;
  readonly url: string;
  readonly unit: keyof typeof UNITS;
  readonly parts: readonly Part[];
  /** The round to offer once every part is done. */
  readonly review?: string | undefined;
}

export interface TrackState {
  /** For each part, whether it is done. */
  readonly done: readonly boolean[];
  /** `6 lessons`, or `2 of 6 lessons read`. */
  readonly summary: string;
  readonly action: Link;
}

const UNITS = {
  lesson: { verb: 'read', isDone: (progress: Progress, { id }: Part) => isRead(progress, id) },
  task: {
    verb: 'done',
    isDone: (progress: Progress, { id, url }: Part) => pageProgress(progress, url).goals.includes(id),
  },
  step: { verb: 'passed', isDone: (progress: Progress, { id }: Part) => isStepPassed(progress, id) },
  incident: { verb: 'resolved', isDone: (progress: Progress, { id }: Part) => isSolved(progress, id) },
} as const;

/** Whether the reader has opened a lesson last, or has any progress in it. */
export const hasBegun = ({ last, pages }: Progress, url: string): boolean => url === last || url in pages;

export function trackState(progress: Progress, track: Track): TrackState {
  const { verb, isDone } = UNITS[track.unit];
  const done = track.parts.map((part) => isDone(progress, part));
  const total = count(done.length, track.unit);
  const finished = done.filter(Boolean).length;
  return {
    done,
    summary: finished > 0 ? `${finished} of ${total} ${verb}` : total,
    action: chooseAction(progress, track, done),
  };
}

function chooseAction(progress: Progress, { url, unit, parts, review }: Track, done: readonly boolean[]): Link {
  const urls = parts.map((part) => part.url);
  const next = unit === 'lesson' ? nextUnread(progress, urls) : urls[done.indexOf(false)];
  if (!next) return review ? { label: 'Review', url: review } : { label: 'Revisit', url };
  const isStarted = done.includes(true) || urls.some((page) => hasBegun(progress, page));
  return isStarted ? { label: 'Continue', url: next } : { label: 'Start', url };
}

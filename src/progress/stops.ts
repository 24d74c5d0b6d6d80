/** A route is an ordered list of stops. This decides which of them a reader has done, and which comes next. */
import { markPlace, pageProgress, type Progress } from './progress.ts';
import type { Route } from './route.ts';

export interface Stop {
  /** A `page` has nothing to complete. A `task` belongs to the workshop, and a `level` to no route. */
  readonly kind: 'lesson' | 'step' | 'incident' | 'task' | 'level' | 'page';
  /** Without the site's base path. */
  readonly url: string;
  readonly title: string;
  readonly minutes?: number | undefined;
  /** The edition of the course that added the stop to its route. Defaults to 1. */
  readonly edition?: number | undefined;
  /** A lesson's questions, apart from the optional ones. */
  readonly questions?: readonly string[];
  /** The goal that records a pass of a step, an incident, a task or a level. */
  readonly goal?: string;
}

export type Routes = Readonly<Record<Route, readonly Stop[]>>;

/** Reaching the end of a lesson marks it as read. It is passed once its questions are answered correctly too. */
export type Mark = 'read' | 'passed' | undefined;

export function markOf(
  progress: Progress,
  { url, questions = [], goal }: Pick<Stop, 'url' | 'questions' | 'goal'>,
): Mark {
  if (goal) return Object.values(progress.pages).some(({ goals }) => goals.includes(goal)) ? 'passed' : undefined;
  const { read, right } = pageProgress(progress, url);
  if (!read) return undefined;
  return questions.length > 0 && questions.every((name) => right.includes(name)) ? 'passed' : 'read';
}

export const isDone = (progress: Progress, stop: Stop): boolean => markOf(progress, stop) !== undefined;

export const stopsLeft = (progress: Progress, stops: readonly Stop[]): Stop[] =>
  stops.filter((stop) => stop.kind !== 'page' && !isDone(progress, stop));

/** Whether the reader's place is one of the stops, or they have done one. Playing a figure does not count. */
export const hasBegun = (progress: Progress, stops: readonly Stop[]): boolean =>
  stops.some((stop) => stop.url === progress.last || isDone(progress, stop));

/** Moves the reader's place, but only to one of these stops that is still to do, so detours and rereading leave it alone. */
export const movePlace = (progress: Progress, stops: readonly Stop[], url: string): Progress =>
  stopsLeft(progress, stops).some((stop) => stop.url === url) ? markPlace(progress, url) : progress;

/** Whether a stop was added after the reader began the course. */
export const isNew = (progress: Progress, { edition = 1 }: Pick<Stop, 'edition'>): boolean =>
  edition > progress.edition;

/** New stops are not required, so a release never takes a finished route away from a reader. */
export const hasFinished = (progress: Progress, stops: readonly Stop[]): boolean =>
  stopsLeft(progress, stops).every((stop) => isNew(progress, stop));

/**
 * The first stop that is not done, wrapping round to any that were skipped.
 * @param after the stop that the reader is leaving. Without one from this list, the search starts where they left off,
 *   and the result is undefined once nothing is left to do.
 */
export function nextStop(progress: Progress, stops: readonly Stop[], after?: string): Stop | undefined {
  const index = stops.findIndex(({ url }) => url === after);
  if (index !== -1)
    return [...stops.slice(index + 1), ...stops.slice(0, index)].find((stop) => !isDone(progress, stop));
  const start = findPosition(progress, stops);
  return stopsLeft(progress, [...stops.slice(start), ...stops.slice(0, start)])[0];
}

/** The reader's place, or else the furthest stop that was done without skipping a lesson. */
function findPosition(progress: Progress, stops: readonly Stop[]): number {
  const place = stops.findIndex(({ url }) => url === progress.last);
  if (place !== -1) return place;
  const unread = stops.findIndex((stop) => stop.kind === 'lesson' && !isDone(progress, stop));
  return unread === -1 ? 0 : stops.slice(0, unread).findLastIndex((stop) => isDone(progress, stop)) + 1;
}

/** One of a route's own links. Following it chooses the route and moves the reader's place. */
export const onRoute = (url: string, route: Route): string => url.replace(/#|$/, `?route=${route}$&`);

/** Where the home page's main button and its route cards lead. */
import { hasFinished, isRead, nextUnread } from '#progress/completion.ts';
import type { Progress } from '#progress/progress.ts';
import { ROUTE_NAMES, type Route } from '#progress/route.ts';
import { hasBegun, trackState, type Link, type Track } from './track.ts';

export interface Reader {
  readonly progress: Progress;
  readonly route: Route;
}

export interface RouteOutline {
  /** The lessons' paths in reading order. */
  readonly lessons: readonly string[];
  /** `6 lessons, about 55 min`. */
  readonly length: string;
}

export interface Outline {
  readonly routes: Readonly<Record<Route, RouteOutline>>;
  /** By path. */
  readonly titles: Readonly<Record<string, string>>;
  readonly practice: readonly Track[];
}

export interface RouteState {
  readonly action: Link;
  readonly status: string;
  /** Whether the status announces a finished route. */
  readonly isComplete: boolean;
}

export interface NextStep extends RouteState {
  /** Introduces the other links, or says what the action opens. */
  readonly detail: string;
  readonly otherLinks: readonly Link[];
}

const REVIEWS: Readonly<Record<Route, string>> = { core: '/review/?route=core', full: '/review/' };

/** The state of one route's card. Its link always switches to that route. */
export function routeState(reader: Reader, route: Route, { lessons, length }: RouteOutline): RouteState {
  const name = `the ${ROUTE_NAMES[route].toLowerCase()}`;
  const next = nextOnRoute(reader, route, lessons);
  if (!next) return { action: { label: `Review ${name}`, url: REVIEWS[route] }, status: 'Complete', isComplete: true };
  const isStarted = lessons.some((url) => hasBegun(reader.progress, url));
  return {
    action: { label: `${isStarted ? 'Continue' : 'Start'} ${name}`, url: `${next}?route=${route}` },
    status: isStarted ? describeRead(reader.progress, lessons) : length,
    isComplete: false,
  };
}

/** The main button: the unfinished lesson, else the next unread one, else whatever practice is left. */
export function nextStep(reader: Reader, { routes, titles, practice }: Outline): NextStep {
  const { progress } = reader;
  const { core, full } = routes;
  if (hasFinished(progress, full.lessons)) return afterCourse(progress, practice);
  if (!full.lessons.some((url) => hasBegun(progress, url))) {
    const first = core.lessons[0]!;
    return {
      action: { label: 'Start the course', url: `${first}?route=core` },
      status: `${ROUTE_NAMES.core}: ${core.length}`,
      isComplete: false,
      detail: titles[first]!,
      otherLinks: [],
    };
  }

  const isComplete = hasFinished(progress, core.lessons);
  const route = isComplete ? 'full' : reader.route;
  const { lessons } = routes[route];
  const next = unfinishedLesson(progress, full.lessons) ?? nextOnRoute(reader, route, lessons)!;
  return {
    action: { label: 'Continue the course', url: route === reader.route ? next : `${next}?route=${route}` },
    status: isComplete ? `${ROUTE_NAMES.core} complete` : `${ROUTE_NAMES[route]}: ${describeRead(progress, lessons)}`,
    isComplete,
    detail: `Next: ${titles[next]}`,
    otherLinks: [],
  };
}

function afterCourse(progress: Progress, practice: readonly Track[]): NextStep {
  const [first, ...others] = practice.flatMap((track) => {
    const { done, action } = trackState(progress, track);
    return done.includes(false) ? [{ label: track.name, url: action.url }] : [];
  });
  return {
    action: first ?? { label: 'Review the course', url: REVIEWS.full },
    status: `${ROUTE_NAMES.full} complete`,
    isComplete: true,
    detail: first ? 'You can also try ' : 'You have finished the practice too.',
    otherLinks: first ? [...others, { label: 'a review', url: REVIEWS.full }] : [],
  };
}

function nextOnRoute(
  { progress, route: chosen }: Reader,
  route: Route,
  lessons: readonly string[],
): string | undefined {
  // The core path skips lessons, so someone who comes from it goes back to the first one that they missed.
  if (chosen === 'core' && route === 'full')
    return unfinishedLesson(progress, lessons) ?? lessons.find((url) => !isRead(progress, url));
  return nextUnread(progress, lessons);
}

const unfinishedLesson = (progress: Progress, lessons: readonly string[]): string | undefined =>
  lessons.find((url) => url === progress.last && !isRead(progress, url));

const describeRead = (progress: Progress, lessons: readonly string[]): string =>
  `${lessons.filter((url) => isRead(progress, url)).length} of ${lessons.length} lessons read`;

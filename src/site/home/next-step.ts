/** Words the home page's main button and its route cards. */
import { count } from '#lib/words.ts';
import { isRead, type Progress } from '#progress/progress.ts';
import type { Reader } from '#progress/reader.ts';
import { ROUTE_NAMES, type Route } from '#progress/route.ts';
import { hasBegun, hasFinished, nextStop, onRoute, stopsLeft, type Routes, type Stop } from '#progress/stops.ts';
import { TOUR_PATH } from '../tour-path.ts';
import type { Link } from './track.ts';

export interface Summary {
  readonly action: Link;
  readonly status: string;
  readonly detail: string;
  /** Whether the status announces a finished route. */
  readonly isComplete: boolean;
}

export interface NextStep extends Summary {
  /** The link beside the main button. */
  readonly alternative: Link;
}

const TOUR: Link = { label: 'Take the tour', url: TOUR_PATH };

/** One route's card, or undefined if the reader has not begun the route. Its link always switches to that route. */
export function describeRoute(reader: Reader, route: Route, routes: Routes): Summary | undefined {
  const { progress } = reader;
  const stops = routes[route];
  if (!hasBegun(progress, stops)) return undefined;
  const next = findNext(reader, route, stops);
  const action = next
    ? { label: `Continue the ${ROUTE_NAMES[route].toLowerCase()}`, url: onRoute(next.url, route) }
    : toFinish(routes);
  if (hasFinished(progress, stops)) {
    const added = stopsLeft(progress, stops).length;
    const detail = added > 0 ? `${count(added, 'new stop')} to try` : 'Nothing left to do';
    return { action, status: 'Complete', detail, isComplete: true };
  }
  const tasks = stops.filter(({ goal }) => goal);
  const detail = `${countDone(progress, tasks)} coding tasks passed`;
  return { action, status: describeRead(progress, stops), detail, isComplete: false };
}

/**
 * The main button: the tour for a new visitor and the core path after it, else the unfinished lesson, else the next stop. The full course follows
 * a completed core path.
 */
export function describeNext(reader: Reader, routes: Routes): NextStep {
  const { progress } = reader;
  const lessons = lessonsOf(routes.full);
  // Practice alone does not begin the course, unless a route led there.
  if (!hasBegun(progress, lessons) && !routes.full.some(({ url }) => url === progress.last)) {
    const url = onRoute(routes.core[0]!.url, 'core');
    const hasSeenTour = isRead(progress, TOUR_PATH);
    return {
      action: hasSeenTour
        ? { label: 'Start the core path', url }
        : { label: 'See why, in ten minutes', url: TOUR_PATH },
      alternative: hasSeenTour ? TOUR : { label: 'Start the course', url },
      status: 'You don’t need to know Redis',
      detail: `The core path is ${count(lessonsOf(routes.core).length, 'lesson')}, with coding`,
      isComplete: false,
    };
  }

  const route = stopsLeft(progress, routes[reader.route]).length > 0 ? reader.route : 'full';
  const next =
    stopsLeft(progress, lessons).find(({ url }) => url === progress.last) ?? findNext(reader, route, routes[route]);
  const finished = (['full', 'core'] as const).find((each) => hasFinished(progress, routes[each]));
  return {
    action: next ? { label: 'Continue the course', url: onRoute(next.url, route) } : toFinish(routes),
    alternative: TOUR,
    status: finished
      ? `${ROUTE_NAMES[finished]} complete`
      : `${ROUTE_NAMES[route]}: ${describeRead(progress, routes[route])}`,
    detail: next ? `${hasFinished(progress, routes[route]) ? 'New' : 'Next'}: ${next.title}` : 'Nothing left to do',
    isComplete: finished !== undefined,
  };
}

/** Someone who changes route, or returns to a finished one, starts with the earliest stop that they missed. */
export function findNext({ progress, route: chosen }: Reader, route: Route, stops: readonly Stop[]): Stop | undefined {
  if (hasFinished(progress, stops)) return stopsLeft(progress, stops)[0];
  return nextStop(route === chosen ? progress : { ...progress, last: null }, stops);
}

const toFinish = ({ core }: Routes): Link => ({ label: 'See your results', url: core.at(-1)!.url });

const lessonsOf = (stops: readonly Stop[]): Stop[] => stops.filter(({ kind }) => kind === 'lesson');

const countDone = (progress: Progress, stops: readonly Stop[]): string =>
  `${stops.length - stopsLeft(progress, stops).length} of ${stops.length}`;

const describeRead = (progress: Progress, stops: readonly Stop[]): string =>
  `${countDone(progress, lessonsOf(stops))} lessons read`;

import type { Route } from '#reader/route.ts';
import { COURSE, LESSONS, type CoursePage } from './course-map.ts';

/** These lessons must make sense without the others. */
export const CORE_PATH: readonly string[] = [
  '/basics/',
  '/r4/',
  '/r4-01/zrangebyscore-promotion/',
  '/r4-03/',
  '/r4-03/fifo-within-a-tier/',
  '/r4-03/zpopmin/',
];

/** The lessons on each route, in reading order. */
export const ROUTES: Readonly<Record<Route, readonly CoursePage[]>> = {
  core: LESSONS.filter(({ url }) => CORE_PATH.includes(url)),
  full: LESSONS,
};

/** The nearest pages on a route, which runs from the home page to the review. Reference pages have neither. */
export function adjacentPages(
  url: string,
  route: Route,
): { prev?: CoursePage | undefined; next?: CoursePage | undefined } {
  const pages = COURSE.filter((page) => page.kind !== 'page' || page.url === '/review/');
  const index = pages.findIndex((page) => page.url === url);
  if (index === -1) return {};
  const isOnRoute = (page: CoursePage): boolean => !page.code || ROUTES[route].includes(page);
  return { prev: pages.slice(0, index).findLast(isOnRoute), next: pages.slice(index + 1).find(isOnRoute) };
}

/** The number of lessons and their total time, to the nearest five minutes. */
export function describeLength(lessons: readonly Pick<CoursePage, 'minutes'>[]): string {
  const total = 5 * Math.round(lessons.reduce((sum, { minutes = 0 }) => sum + minutes, 0) / 5);
  const time = [total >= 60 && `${Math.floor(total / 60)} h`, total % 60 > 0 && `${total % 60} min`];
  return `${lessons.length} lessons, about ${time.filter(Boolean).join(' ')}`;
}

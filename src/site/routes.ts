import type { Route } from '#progress/route.ts';
import { COURSE, LESSONS, pagesInside, type CoursePage } from './course-map.ts';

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

export const WORKSHOP_PATH = '/r4-06/';

/** The practice pages that follow the last lesson. */
export const CLOSING_PATH: readonly string[] = ['/review/', '/build/', '/on-call/'];

/** The nearest pages on a route, which starts at the home page. Tools and reference pages have neither. */
export function adjacentPages(
  url: string,
  route: Route,
): { prev?: CoursePage | undefined; next?: CoursePage | undefined } {
  const pages = COURSE.filter((page) => page.kind !== 'page' || CLOSING_PATH.includes(page.url));
  const index = pages.findIndex((page) => page.url === url);
  if (index === -1) return {};
  const isOnRoute = (page: CoursePage): boolean => !page.code || ROUTES[route].includes(page);
  return { prev: pages.slice(0, index).findLast(isOnRoute), next: pages.slice(index + 1).find(isOnRoute) };
}

/** The lessons among which a lesson is numbered: the core path, a module or the introduction. */
export interface LessonGroup {
  readonly kind: 'core' | 'module' | 'introduction';
  readonly title: string;
  /** Paths, in reading order. */
  readonly lessons: readonly string[];
  /** The link to its review round. */
  readonly review: string;
}

/** A lesson that is not on the core path belongs to its module on either route. */
export function groupOf(lesson: CoursePage, route: Route): LessonGroup {
  if (route === 'core' && CORE_PATH.includes(lesson.url))
    return { kind: 'core', title: 'Core path', lessons: CORE_PATH, review: '/review/?route=core' };
  const module = LESSONS.find(
    (page) => page.kind === 'module' && (page === lesson || pagesInside(page).includes(lesson)),
  );
  const pages = module ? [module, ...pagesInside(module)] : LESSONS.filter(({ kind }) => kind === 'chapter');
  return {
    kind: module ? 'module' : 'introduction',
    title: module?.title ?? 'Introduction',
    lessons: pages.map(({ url }) => url),
    review: `/review/?module=${(module ?? pages.at(-1)!).url.slice(1, -1)}`,
  };
}

/** Used at both the top and the bottom of a lesson, so that they agree. */
export function describePosition(lesson: CoursePage, route: Route): string {
  if (lesson.url === WORKSHOP_PATH) return 'Workshop';
  const { lessons } = groupOf(lesson, route);
  return `Lesson ${lessons.indexOf(lesson.url) + 1} of ${lessons.length}`;
}

/** The number of lessons and their total time, to the nearest five minutes. */
export function describeLength(lessons: readonly Pick<CoursePage, 'minutes'>[]): string {
  const total = 5 * Math.round(lessons.reduce((sum, { minutes = 0 }) => sum + minutes, 0) / 5);
  const time = [total >= 60 && `${Math.floor(total / 60)} h`, total % 60 > 0 && `${total % 60} min`];
  return `${lessons.length} lessons, about ${time.filter(Boolean).join(' ')}`;
}

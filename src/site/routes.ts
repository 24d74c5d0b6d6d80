import type { Route } from '#progress/route.ts';
import { LESSONS, pagesInside, type CoursePage } from './course-map.ts';

/**
 * The core path in order, with the edition that added each stop if it was not there from the start. It ends at
 * {@link FINISH_PATH}. Its lessons must make sense without the others.
 */
export const CORE_PATH: readonly { readonly url: string; readonly edition?: number }[] = [
  { url: '/basics/' },
  { url: '/r4/' },
  { url: '/build/#step-1', edition: 2 },
  { url: '/r4-01/zrangebyscore-promotion/' },
  { url: '/build/#step-2', edition: 2 },
  { url: '/build/#step-3', edition: 2 },
  { url: '/r4-03/' },
  { url: '/build/#step-4', edition: 2 },
  { url: '/r4-03/fifo-within-a-tier/' },
  { url: '/build/#step-5', edition: 2 },
  { url: '/r4-03/zpopmin/' },
  { url: '/production/at-least-once/', edition: 2 },
  { url: '/build/#step-6', edition: 2 },
  { url: '/on-call/#refunds', edition: 2 },
];

/** The id of the core path's outline on the home page. */
export const CORE_OUTLINE_ID = 'core-path';

export const FINISH_PATH = '/finish/';
export const WORKSHOP_PATH = '/r4-06/';

/** The paths of the lessons on the core path. */
export const CORE_LESSONS = CORE_PATH.map(({ url }) => url).filter((url) => LESSONS.some((page) => page.url === url));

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
  if (route === 'core' && CORE_LESSONS.includes(lesson.url))
    return { kind: 'core', title: 'Core path', lessons: CORE_LESSONS, review: '/review/?module=core' };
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

export const describePosition = (path: string, { lessons }: LessonGroup): string =>
  `Lesson ${lessons.indexOf(path) + 1} of ${lessons.length}`;

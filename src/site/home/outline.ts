import type { Route } from '#progress/route.ts';
import { LESSONS } from '../course-map.ts';
import { describeLength, ROUTES } from '../routes.ts';
import { PRACTICE_CARDS } from './cards.ts';
import type { Outline, RouteOutline } from './next-step.ts';

const outlineOf = (route: Route): RouteOutline => ({
  lessons: ROUTES[route].map(({ url }) => url),
  length: describeLength(ROUTES[route]),
});

/** What the browser needs to know about the course to choose the reader's next step. */
export const OUTLINE: Outline = {
  routes: { core: outlineOf('core'), full: outlineOf('full') },
  titles: Object.fromEntries(LESSONS.map(({ url, title }) => [url, title])),
  practice: PRACTICE_CARDS.map(({ track }) => track),
};

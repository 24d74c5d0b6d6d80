/** Gathers what a lesson's ending needs from the course's source, so it cannot run in a browser. */
import type { Route } from '#progress/route.ts';
import { activitiesOn } from '../build/activities.ts';
import { LESSONS, type CoursePage } from '../course-map.ts';
import { adjacentPages, describePosition, groupOf, WORKSHOP_PATH } from '../routes.ts';
import { cardFor, toPageLink, type Card, type PageLink } from './card.ts';
import type { Place } from './plan.ts';
import type { Work } from './status.ts';

export interface RouteData extends Place {
  /** The line under the bar. */
  readonly caption: string;
  readonly prev: Card;
}

export interface EndingData {
  readonly work: Work;
  readonly routes: Readonly<Record<Route, RouteData>>;
  readonly lessons: readonly PageLink[];
}

export function gatherEnding(lesson: CoursePage): EndingData {
  const { questions, tasks } = activitiesOn(lesson);
  return {
    work: { path: lesson.url, questions, tasks },
    routes: { core: gatherRoute(lesson, 'core'), full: gatherRoute(lesson, 'full') },
    lessons: LESSONS.map(toPageLink),
  };
}

function gatherRoute(lesson: CoursePage, route: Route): RouteData {
  const group = groupOf(lesson, route);
  const { prev, next } = adjacentPages(lesson.url, route);
  const caption = [
    lesson.url === WORKSHOP_PATH
      ? 'Do every task to complete the workshop'
      : `${describePosition(lesson, route)} · ${group.title}`,
    route === 'core' && group.kind !== 'core' && 'Not on the core path',
  ];
  return {
    path: lesson.url,
    route,
    group,
    caption: caption.filter(Boolean).join(' · '),
    prev: cardFor({ url: prev!.url, title: prev!.title }, 'Previous', route === 'core' ? route : undefined),
    next: toPageLink(next!),
  };
}

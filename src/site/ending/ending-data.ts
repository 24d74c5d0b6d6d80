/** Gathers what a lesson's ending needs from the course's source, so it cannot run in a browser. */
import { STEPS } from '#practice/build/steps/index.ts';
import { activitiesOn } from '../build/activities.ts';
import { LESSONS, type CoursePage } from '../course-map.ts';
import { describePosition, groupOf } from '../routes.ts';
import { STEP_STOPS, STOPS } from '../stops.ts';
import type { EndingData } from './plan.ts';

export function gatherEnding(lesson: CoursePage): EndingData {
  const [core, full] = (['core', 'full'] as const).map((route) => {
    const group = groupOf(lesson, route);
    return { ...group, caption: `${describePosition(lesson.url, group)} · ${group.title}` };
  });
  return {
    path: lesson.url,
    tasks: activitiesOn(lesson).tasks,
    step: STEP_STOPS[STEPS.findIndex((step) => step.lesson.url === lesson.url)],
    groups: { core: core!, full: full! },
    routes: STOPS,
    teasers: Object.fromEntries(LESSONS.map(({ url, teaser }) => [url, teaser])),
  };
}

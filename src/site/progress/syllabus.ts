/** Reads the lessons' source, so it cannot run in a browser. */
import { STEPS } from '#practice/build/steps/index.ts';
import { INCIDENTS } from '#practice/on-call/incidents/index.ts';
import { activitiesOn } from '../build/activities.ts';
import { LESSONS } from '../course-map.ts';
import { CORE_PATH } from '../routes.ts';
import type { Syllabus } from './summary.ts';

const lessons = LESSONS.map(activitiesOn);

export const SYLLABUS: Syllabus = {
  lessons: Object.fromEntries(lessons.map(({ url, questions, optional }) => [url, { main: questions, optional }])),
  corePath: CORE_PATH,
  practice: [
    {
      label: 'exercises solved',
      goals: lessons.flatMap(({ exercise }) => exercise ?? []).map((name) => `exercise/${name}`),
    },
    {
      label: 'workshop tasks completed',
      goals: lessons.flatMap(({ tasks }) => tasks),
    },
    { label: 'steps of Build a queue passed', goals: STEPS.map(({ name }) => `build/${name}`) },
    { label: 'incidents resolved', goals: INCIDENTS.map(({ name }) => `exercise/${name}`) },
  ],
};

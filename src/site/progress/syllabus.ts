/** Reads the lessons' source, so it cannot run in a browser. */
import { activitiesOn } from '../build/activities.ts';
import { LESSONS } from '../course-map.ts';
import { INCIDENT_STOPS, LEVEL_STOPS, STEP_STOPS } from '../stops.ts';
import type { Syllabus } from './summary.ts';

const lessons = LESSONS.map(activitiesOn);

export const SYLLABUS: Syllabus = {
  lessons: Object.fromEntries(lessons.map(({ url, questions, optional }) => [url, { main: questions, optional }])),
  practice: [
    {
      label: 'exercises solved',
      goals: lessons.flatMap(({ exercise }) => exercise ?? []).map((name) => `exercise/${name}`),
    },
    {
      label: 'workshop tasks completed',
      goals: lessons.flatMap(({ tasks }) => tasks),
    },
    { label: 'levels of Write the score solved', goals: LEVEL_STOPS.map(({ goal }) => goal!) },
    { label: 'steps of Build a queue passed', goals: STEP_STOPS.map(({ goal }) => goal!) },
    { label: 'incidents resolved', goals: INCIDENT_STOPS.map(({ goal }) => goal!) },
  ],
};

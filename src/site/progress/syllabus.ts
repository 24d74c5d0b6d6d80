/** Reads the lessons' source, so it cannot run in a browser. */
import { GOALS } from '#figures/workshop/goals.ts';
import { STEPS } from '#lab/build-queue/steps/index.ts';
import { INCIDENTS } from '#lab/on-call/incidents/index.ts';
import { exerciseOn, questionsOn } from '../build/course-files.ts';
import { LESSONS } from '../course-map.ts';
import { CORE_PATH } from '../routes.ts';
import type { Syllabus } from './summary.ts';

export const SYLLABUS: Syllabus = {
  lessons: Object.fromEntries(
    LESSONS.map((lesson) => {
      const main = questionsOn(lesson, { skipDeeper: true });
      return [lesson.url, { main, optional: questionsOn(lesson).filter((name) => !main.includes(name)) }];
    }),
  ),
  corePath: CORE_PATH,
  practice: [
    {
      label: 'exercises solved',
      goals: LESSONS.flatMap((lesson) => exerciseOn(lesson) ?? []).map((name) => `exercise/${name}`),
    },
    {
      label: 'workshop tasks completed',
      goals: GOALS.filter(({ isExtra }) => !isExtra).map(({ name }) => `workshop/${name}`),
    },
    { label: 'steps of Build a queue passed', goals: STEPS.map(({ name }) => `build/${name}`) },
    { label: 'incidents resolved', goals: INCIDENTS.map(({ name }) => `exercise/${name}`) },
  ],
};

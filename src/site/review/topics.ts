/** What a review can cover. Built from the lessons' source, so it cannot run in a browser. */
import { readFileSync } from 'node:fs';
import type { QuestionName } from '#lesson/questions/index.ts';
import { REASONING } from '#lesson/questions/reasoning/index.ts';
import { MOVES } from '#reader/moves.ts';
import { ROUTE_NAMES } from '#reader/route.ts';
import { questionsOn } from '../build/course-files.ts';
import { LESSONS, pagesInside, type CoursePage } from '../course-map.ts';
import { CORE_PATH } from '../routes.ts';
import type { ReviewQuestion, Topic } from './selection.ts';

const retiredFrom = (url: string): string[] =>
  MOVES.filter(({ kind, from, to }) => kind === 'question' && to === null && from.startsWith(`${url}#`)).map(
    ({ from }) => from.slice(url.length + 1),
  );

export const REVIEW_QUESTIONS: readonly ReviewQuestion[] = LESSONS.flatMap((lesson) => {
  const mdx = readFileSync(lesson.file, 'utf8');
  const required = questionsOn(lesson, { skipDeeper: true });
  return questionsOn(lesson).map((name) => ({
    name: name as QuestionName,
    lesson: { url: lesson.url, title: lesson.title },
    lessonSeed: Number(new RegExp(String.raw`question="${name}"\s+seed=\{(\d+)`).exec(mdx)?.[1] ?? 1),
    isOptional: !required.includes(name),
    replaces: name in REASONING ? retiredFrom(lesson.url) : [],
  }));
});

const urlsOf = (pages: readonly CoursePage[]): string[] => pages.map(({ url }) => url);

export const TOPICS: readonly Topic[] = [
  { id: 'core', title: ROUTE_NAMES.core, lessons: CORE_PATH },
  { id: 'r4', title: 'Introduction', lessons: urlsOf(LESSONS.filter(({ kind }) => kind === 'chapter')) },
  ...LESSONS.filter(({ kind }) => kind === 'module').map((module) => ({
    id: module.url.slice(1, -1),
    title: module.title,
    lessons: urlsOf([module, ...pagesInside(module)]),
  })),
];

import { expect, test } from 'vitest';
import { COURSE, LESSONS, pagesInside } from './course-map.ts';

test('nests every module in a chapter and every dive in a module', () => {
  const nested = COURSE.filter(({ kind }) => kind === 'chapter').flatMap((chapter) => [
    chapter,
    ...pagesInside(chapter).flatMap((module) => [module, ...pagesInside(module)]),
  ]);
  expect(nested.length).toBeGreaterThan(0);
  expect(nested).toEqual(LESSONS);
});

import { expect, test } from 'vitest';
import { adjacentPages, COURSE, LESSONS, pagesInside } from './course-map.ts';

test('nests every module in a chapter and every dive in a module', () => {
  const nested = COURSE.filter(({ kind }) => kind === 'chapter').flatMap((chapter) => [
    chapter,
    ...pagesInside(chapter).flatMap((module) => [module, ...pagesInside(module)]),
  ]);
  expect(nested.length).toBeGreaterThan(0);
  expect(nested).toEqual(LESSONS);
});

test('finds the previous and next pages', () => {
  expect(adjacentPages('/r4/')).toMatchObject({ prev: { url: '/' }, next: { url: '/r4-01/' } });
  expect(adjacentPages('/').prev).toBeUndefined();
  expect(adjacentPages(COURSE.at(-1)!.url).next).toBeUndefined();
  expect(adjacentPages('/404/')).toEqual({});
});

import { expect, test } from 'vitest';
import { coursePage } from './course-map.ts';
import { adjacentPages, CORE_PATH, describeLength, describePosition, groupOf, ROUTES } from './routes.ts';

test('lists existing lessons on the core path, in reading order', () => {
  expect(ROUTES.core.map(({ url }) => url)).toEqual(CORE_PATH);
});

test.each(['core', 'full'] as const)('links the %s route from the home page to the last practice page', (route) => {
  const urls = ['/', ...ROUTES[route].map(({ url }) => url), '/review/', '/build/', '/on-call/'];
  for (const [index, url] of urls.entries()) {
    const { prev, next } = adjacentPages(url, route);
    expect([prev?.url, next?.url]).toEqual([urls[index - 1], urls[index + 1]]);
  }
  expect(adjacentPages('/glossary/', route)).toEqual({});
});

test('rejoins the core path after a detour', () => {
  expect(adjacentPages('/r4-02/', 'core').next?.url).toBe('/r4-03/');
});

test.each([
  ['/r4-01/zrangebyscore-promotion/', 'core', 'Lesson 3 of 6', '/review/?route=core'],
  ['/r4-03/zpopmin/', 'core', 'Lesson 6 of 6', '/review/?route=core'],
  ['/r4-03/zpopmin/', 'full', 'Lesson 4 of 4', '/review/?module=r4-03'],
  ['/r4-02/', 'core', 'Lesson 1 of 4', '/review/?module=r4-02'],
  ['/production/stalled-jobs/', 'full', 'Lesson 2 of 7', '/review/?module=production'],
  ['/basics/', 'full', 'Lesson 1 of 2', '/review/?module=r4'],
  ['/r4-06/', 'full', 'Workshop', '/review/?module=r4-06'],
] as const)('places %s on the %s route as “%s”', (url, route, position, review) => {
  expect(describePosition(coursePage(url)!, route)).toBe(position);
  expect(groupOf(coursePage(url)!, route).review).toBe(review);
});

test.each([
  [22, '45 min'],
  [59, '2 h'],
  [95, '3 h 10 min'],
])('describes two lessons of %i minutes as %s', (minutes, time) => {
  expect(describeLength([{ minutes }, { minutes }])).toBe(`2 lessons, about ${time}`);
});

import { expect, test } from 'vitest';
import { adjacentPages, CORE_PATH, describeLength, ROUTES } from './routes.ts';

test('lists existing lessons on the core path, in reading order', () => {
  expect(ROUTES.core.map(({ url }) => url)).toEqual(CORE_PATH);
});

test.each(['core', 'full'] as const)('links the %s route from the home page to the review', (route) => {
  const urls = ['/', ...ROUTES[route].map(({ url }) => url), '/review/'];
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
  [22, '45 min'],
  [59, '2 h'],
  [95, '3 h 10 min'],
])('describes two lessons of %i minutes as %s', (minutes, time) => {
  expect(describeLength([{ minutes }, { minutes }])).toBe(`2 lessons, about ${time}`);
});

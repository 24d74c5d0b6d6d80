import { describe, expect, test } from 'vitest';
import { markStepPassed } from '#progress/build-steps.ts';
import { markSolved } from '#progress/exercises.ts';
import { EMPTY_PROGRESS, markOpened, markRead, type Progress } from '#progress/progress.ts';
import { nextStep, routeState, type Outline } from './next-step.ts';

const FULL = ['/a/', '/b/', '/c/', '/d/', '/e/'];
const CORE = ['/a/', '/c/'];
const OUTLINE: Outline = {
  routes: { core: { lessons: CORE, length: 'short' }, full: { lessons: FULL, length: 'long' } },
  titles: Object.fromEntries(FULL.map((url) => [url, url[1]!.toUpperCase()])),
  practice: [
    { name: 'Build', url: '/build/', unit: 'step', parts: [{ id: 'x', url: '/build/#x' }] },
    { name: 'On call', url: '/on-call/', unit: 'incident', parts: [{ id: 'y', url: '/on-call/#y' }] },
  ],
};

const having = (read: readonly string[], last = read.at(-1)!): Progress =>
  markOpened(read.reduce(markRead, EMPTY_PROGRESS), last);

describe('the main button', () => {
  test.each([
    ['no progress', EMPTY_PROGRESS],
    ['only practice', markStepPassed(EMPTY_PROGRESS, 'x')],
    ['only a lesson that no longer exists', having(['/gone/'])],
  ])('starts the core path for a reader with %s', (_, progress) => {
    expect(nextStep({ progress, route: 'full' }, OUTLINE)).toMatchObject({
      action: { label: 'Start the course', url: '/a/?route=core' },
      status: 'Core path: short',
    });
  });

  test.each([
    ['the next lesson of the core path', having(['/a/']), 'core', '/c/'],
    ['the next lesson of the full course', having(['/a/']), 'full', '/b/'],
    ['an unfinished lesson', having(['/a/'], '/d/'), 'full', '/d/'],
    ['an unfinished lesson off the route', having(['/a/'], '/d/'), 'core', '/d/'],
    ['the route after a detour', having(['/a/', '/d/']), 'core', '/c/'],
    ['a skipped lesson after the last one', having(['/a/', '/e/']), 'full', '/b/'],
    ['the lessons after the last one read', having(CORE), 'full', '/d/'],
  ] as const)('continues with %s', (_, progress, route, url) => {
    expect(nextStep({ progress, route }, OUTLINE).action).toEqual({ label: 'Continue the course', url });
  });

  test('announces a complete core path, and switches to the first lesson that it skipped', () => {
    expect(nextStep({ progress: having(CORE), route: 'core' }, OUTLINE)).toMatchObject({
      action: { url: '/b/?route=full' },
      status: 'Core path complete',
      isComplete: true,
      detail: 'Next: B',
    });
  });

  test('never leads to a lesson that has been read', () => {
    for (let bits = 1; bits < 2 ** FULL.length - 1; bits++) {
      const read = FULL.filter((_, index) => bits & (1 << index));
      const unread = FULL.filter((url) => !read.includes(url));
      for (const last of FULL)
        for (const route of ['core', 'full'] as const)
          expect(unread).toContain(nextStep({ progress: having(read, last), route }, OUTLINE).action.url.split('?')[0]);
    }
  });

  test('offers what is left after the full course', () => {
    const built = markStepPassed(having(FULL), 'x');
    const offers = [having(FULL), built, markSolved(built, '/on-call/', 'y')].map((progress) => {
      const { action, otherLinks, status } = nextStep({ progress, route: 'core' }, OUTLINE);
      expect(status).toBe('Full course complete');
      return [action, ...otherLinks].map(({ url }) => url);
    });
    expect(offers).toEqual([['/build/', '/on-call/', '/review/'], ['/on-call/', '/review/'], ['/review/']]);
  });
});

test.each([
  ['core', EMPTY_PROGRESS, 'short', 'Start the core path', '/a/?route=core'],
  ['core', having(['/b/']), 'short', 'Start the core path', '/a/?route=core'],
  ['core', having(['/a/']), '1 of 2 lessons read', 'Continue the core path', '/c/?route=core'],
  ['core', having(CORE), 'Complete', 'Review the core path', '/review/?route=core'],
  ['full', having(CORE), '2 of 5 lessons read', 'Continue the full course', '/b/?route=full'],
  ['full', having(FULL), 'Complete', 'Review the full course', '/review/'],
] as const)('route card %#: %s', (route, progress, status, label, url) => {
  expect(routeState({ progress, route: 'core' }, route, OUTLINE.routes[route])).toEqual({
    action: { label, url },
    status,
    isComplete: status === 'Complete',
  });
});

import { expect, test } from 'vitest';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import { coursePage, LESSONS } from '../course-map.ts';
import { CORE_PATH, WORKSHOP_PATH } from '../routes.ts';
import { gatherEnding } from './ending-data.ts';
import { planEnding, type Plan } from './plan.ts';

const ALL = LESSONS.map(({ url }) => url);
const inModule = (prefix: string): string[] => ALL.filter((url) => url.startsWith(prefix));
const LAST = ALL.at(-1)!;

function plan(path: string, route: Route, read: readonly string[], isFirstReading = true): Plan {
  const { routes, lessons } = gatherEnding(coursePage(path)!);
  return planEnding(routes[route], lessons, read.reduce(markRead, EMPTY_PROGRESS), isFirstReading);
}

test('offers only the next lesson in the middle of a route', () => {
  expect(plan('/r4-03/', 'core', ['/r4-03/'])).toEqual({
    next: {
      href: '/r4-03/fifo-within-a-tier/?route=core',
      label: expect.stringMatching(/^Next · \d+ min$/),
      title: 'FIFO within a tier',
    },
  });
});

test('acknowledges the core path, then offers its review and the first unread lesson', () => {
  expect(plan('/r4-03/zpopmin/', 'core', [...CORE_PATH, '/r4-01/'])).toMatchObject({
    milestone: 'Core path complete',
    next: { href: '/review/?route=core' },
    later: { href: '/r4-01/score-is-the-fire-time/?route=full' },
  });
});

test('counts skipped lessons and links to the first, instead of acknowledging the route', () => {
  const { milestone, note, next } = plan('/r4-03/zpopmin/', 'core', CORE_PATH.toSpliced(1, 2));
  expect(milestone).toBeUndefined();
  expect(note).toMatchObject({
    text: 'You have 2 lessons left on the core path, starting with ',
    link: { href: '/r4/?route=core' },
  });
  expect(next.href).toBe('/review/?route=core');
});

test('acknowledges a module on whichever lesson completes it, and skips lessons that were already read', () => {
  expect(plan('/r4-02/cron-or-interval/', 'full', [...inModule('/r4-02/'), '/r4-03/'])).toMatchObject({
    milestone: 'Module complete',
    review: { href: '/review/?module=r4-02' },
    next: { href: '/r4-03/packing-two-keys/' },
  });
});

test('lets a reader go through a finished module again in order', () => {
  const { milestone, next } = plan('/r4-02/', 'full', ALL, false);
  expect([milestone, next.href]).toEqual([undefined, '/r4-02/cron-or-interval/']);
  expect(plan('/r4-02/start-to-start/', 'full', ALL, false).next.href).toBe('/r4-03/');
});

test('returns to the core path after a whole module off it', () => {
  expect(plan('/r4-02/start-to-start/', 'core', inModule('/r4-02/'))).toMatchObject({
    milestone: 'Module complete',
    next: { href: '/r4-03/?route=core' },
  });
});

test('acknowledges the course only when every lesson has been read', () => {
  expect(plan(LAST, 'full', ALL)).toMatchObject({ milestone: 'Course complete', next: { href: '/review/' } });
  const withoutWorkshop = ALL.filter((url) => url !== WORKSHOP_PATH);
  expect(plan(LAST, 'full', withoutWorkshop)).toMatchObject({
    milestone: 'Module complete',
    note: { text: 'You have 1 lesson left in the course: ', link: { href: WORKSHOP_PATH } },
    next: { href: '/review/' },
  });
});

test.each(['core', 'full'] as const)('acknowledges nothing on an unread lesson of the %s route', (route) => {
  for (const path of ALL) {
    const others = ALL.filter((url) => url !== path);
    expect(Object.keys(plan(path, route, others)), path).toEqual(['next']);
  }
});

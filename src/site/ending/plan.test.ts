import { expect, test } from 'vitest';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import { coursePage, LESSONS } from '../course-map.ts';
import { CORE_LESSONS } from '../routes.ts';
import { gatherEnding } from './ending-data.ts';
import { planEnding, type Plan } from './plan.ts';

const ALL = LESSONS.map(({ url }) => url);
const inModule = (prefix: string): string[] => ALL.filter((url) => url.startsWith(prefix));

function plan(path: string, route: Route, read: readonly string[], isFirstReading = true, isPhone = false): Plan {
  return planEnding(gatherEnding(coursePage(path)!), read.reduce(markRead, EMPTY_PROGRESS), route, {
    isFirstReading,
    isPhone,
  });
}

test('leads from a core lesson to its step, which one link skips', () => {
  expect(plan('/r4/', 'core', ['/basics/', '/r4/']).cards).toEqual({
    next: {
      href: '/build/#step-1',
      route: 'core',
      label: 'Next · 10 min of coding',
      title: 'Build a queue, step 1: Run a job later',
    },
    skip: expect.objectContaining({ href: '/r4-01/zrangebyscore-promotion/', route: 'core' }),
    prev: expect.objectContaining({ href: '/basics/', route: 'core' }),
  });
});

test('offers the next lesson before the step on a phone', () => {
  expect(plan('/r4/', 'core', ['/basics/', '/r4/'], true, true).cards).toMatchObject({
    next: { href: '/r4-01/zrangebyscore-promotion/', route: 'core', teaser: expect.any(String) },
    skip: { href: '/build/#step-1', route: 'core', label: 'Or try it yourself · 10 min of coding' },
  });
});

test('keeps the last step first on a phone, because no lesson follows it', () => {
  expect(plan('/production/at-least-once/', 'core', CORE_LESSONS, true, true).cards.next?.href).toBe('/build/#step-6');
});

test('skips two steps in a row with one link', () => {
  expect(plan('/r4-01/zrangebyscore-promotion/', 'core', []).cards.skip?.href).toBe('/r4-03/');
});

test('offers a step beside the next lesson in the full course', () => {
  expect(plan('/r4-03/', 'full', ['/r4-03/']).cards).toMatchObject({
    next: { href: '/r4-03/packing-two-keys/', route: 'full' },
    build: { href: '/build/#step-4', route: undefined },
  });
});

test('offers a review after the last core lesson, but leads on to the last step', () => {
  expect(plan('/production/at-least-once/', 'core', CORE_LESSONS)).toMatchObject({
    note: { text: 'You have read every lesson on the core path.' },
    cards: { review: { href: '/review/?module=core' }, next: { href: '/build/#step-6', route: 'core' } },
  });
});

test('counts skipped lessons and links to the first', () => {
  expect(plan('/production/at-least-once/', 'core', CORE_LESSONS.toSpliced(1, 2))).toMatchObject({
    note: { text: 'You have 2 lessons left on the core path, starting with ', link: { href: '/r4/', route: 'core' } },
    cards: { review: undefined },
  });
});

test('acknowledges a module on whichever lesson completes it, and skips lessons that were already read', () => {
  expect(plan('/r4-02/cron-or-interval/', 'full', [...inModule('/r4-02/'), '/r4-03/']).cards).toMatchObject({
    review: { href: '/review/?module=r4-02' },
    next: { href: '/r4-03/packing-two-keys/' },
  });
});

test('lets a reader go through a finished module again in order', () => {
  const { note, cards } = plan('/r4-02/', 'full', ALL, false);
  expect([note, cards.next?.href]).toEqual([undefined, '/r4-02/cron-or-interval/']);
});

test('returns to the core path after a detour', () => {
  expect(plan('/r4-02/', 'core', ['/basics/', '/r4-02/']).cards.next?.href).toBe('/r4/');
});

test('does not send someone who has finished the core path back to it', () => {
  const progress = CORE_LESSONS.reduce(markRead, { ...EMPTY_PROGRESS, edition: 1 });
  const { cards } = planEnding(gatherEnding(coursePage('/r4-02/')!), progress, 'core', true);
  expect(cards.next?.href).toBe('/r4-02/cron-or-interval/');
});

test.each(['core', 'full'] as const)('acknowledges nothing on an unread lesson of the %s route', (route) => {
  for (const path of ALL) {
    const { note, cards } = plan(
      path,
      route,
      ALL.filter((url) => url !== path),
    );
    expect([note, cards.review], path).toEqual([undefined, undefined]);
  }
});

import { expect, test } from 'vitest';
import { EMPTY_PROGRESS, markOpened, markRead } from '#progress/progress.ts';
import { planAfterReview } from './after-review.ts';

const COURSE = { lessons: ['/a/', '/b/', '/c/', '/d/'].map((url) => ({ url, title: url })), core: ['/a/', '/c/'] };

test.each([
  ['the core path', 'core', false, ['/a/', '/c/'], '/b/?route=full'],
  ['half of the core path', 'core', false, ['/a/'], '/c/?route=core'],
  ['a module', 'full', true, ['/b/', '/c/'], '/d/'],
  ['the lessons read so far', 'full', false, ['/a/'], undefined],
  ['everything', 'core', true, ['/a/', '/b/', '/c/', '/d/'], undefined],
] as const)('chooses what follows a review of %s', (_, route, isModuleRound, read, href) => {
  const progress = markOpened([...read].reduce(markRead, EMPTY_PROGRESS), read.at(-1)!);
  expect(planAfterReview(COURSE, progress, route, isModuleRound)?.href).toBe(href);
});

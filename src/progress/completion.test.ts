import { expect, test } from 'vitest';
import { hasFinished, nextUnread } from './completion.ts';
import { EMPTY_PROGRESS, markOpened, markRead } from './progress.ts';

const LESSONS = ['/a/', '/b/', '/c/'];
const progressOf = (read, last) => markOpened(read.reduce(markRead, EMPTY_PROGRESS), last);

test.each([
  ['starts at the first lesson', [], null, '/a/'],
  ['returns to a lesson that was opened but not finished', [], '/b/', '/b/'],
  ['moves on from a finished lesson', ['/b/'], '/b/', '/c/'],
  ['goes back for a skipped lesson at the end', ['/b/', '/c/'], '/c/', '/a/'],
  ['ignores a last lesson from another route', ['/a/'], '/other/', '/b/'],
  ['has nothing to offer once all are read', LESSONS, '/c/', undefined],
])('nextUnread %s', (_, read, last, expected) => {
  const progress = progressOf(read, last);
  expect(nextUnread(progress, LESSONS)).toBe(expected);
  expect(hasFinished(progress, LESSONS)).toBe(expected === undefined);
});

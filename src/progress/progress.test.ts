import { expect, test } from 'vitest';
import {
  markPlace,
  markAnswered,
  markReached,
  markRead,
  hasProgress,
  EMPTY_PROGRESS,
  pageProgress,
  mergeProgress,
} from './progress.ts';

const A = '/r4-03/zpopmin/';
const B = '/r4/';

test('records reading and answers once, in any order', () => {
  const one = markAnswered(markRead(EMPTY_PROGRESS, A), A, 'next-active');
  const other = markRead(markAnswered(markAnswered(EMPTY_PROGRESS, A, 'next-active'), A, 'next-active'), A);
  expect(one).toEqual(other);
  expect(pageProgress(one, A)).toEqual({ read: true, right: ['next-active'], goals: [] });
  expect(pageProgress(one, B)).toEqual({ read: false, right: [], goals: [] });
});

test('does not count opening a page as progress', () => {
  const opened = markPlace(EMPTY_PROGRESS, A);
  expect(opened.last).toBe(A);
  expect([hasProgress(EMPTY_PROGRESS), hasProgress(opened), hasProgress(markRead(EMPTY_PROGRESS, A))]).toEqual([
    false,
    false,
    true,
  ]);
});

test('merges both sides and keeps the last lesson of the first', () => {
  const one = markAnswered(markPlace(EMPTY_PROGRESS, A), A, 'x');
  const other = markRead(markAnswered(markPlace(EMPTY_PROGRESS, B), A, 'y'), B);
  expect(mergeProgress(one, other)).toEqual({
    version: 2,
    edition: EMPTY_PROGRESS.edition,
    last: A,
    pages: { [A]: { read: false, right: ['x', 'y'], goals: [] }, [B]: { read: true, right: [], goals: [] } },
  });
  expect(mergeProgress(EMPTY_PROGRESS, other)).toEqual(other);
});

test('records a challenge once', () => {
  const twice = markReached(markReached(EMPTY_PROGRESS, A, 'clock/four-due'), A, 'clock/four-due');
  expect(pageProgress(twice, A).goals).toEqual(['clock/four-due']);
});

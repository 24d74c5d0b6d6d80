import { expect, test } from 'vitest';
import { listRows } from './list-rows.ts';

const describeRows = (...args) =>
  listRows(...args)
    .map(({ rank, hidden }) => rank ?? `+${hidden}`)
    .join(' ');

test('shows every job while there is room', () => {
  expect(describeRows(4, 4)).toBe('0 1 2 3');
  expect(listRows(0, 4)).toEqual([]);
});

test('counts the jobs that it leaves out, and keeps the last job and a chosen one', () => {
  expect(describeRows(9, 6)).toBe('0 1 2 3 +4 8');
  expect(describeRows(14, 6, 9)).toBe('0 1 +7 9 +3 13');
});

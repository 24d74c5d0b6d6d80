import { expect, test } from 'vitest';
import { listRows } from './list-rows.ts';

const describeRows = (tiers, ...args) =>
  listRows([...tiers].map(Number), ...args)
    .map(({ rank, hidden }) => rank ?? `+${hidden.length}`)
    .join(' ');

test('shows every job while there is room', () => {
  expect(describeRows('1122', 4)).toBe('0 1 2 3');
  expect(describeRows('', 4)).toBe('');
});

test('folds the middle of a long tier, so that the jobs behind it stay in view', () => {
  expect(describeRows('1111112234', 7, 5)).toBe('0 +4 5 6 7 8 9');
});

test('folds more if it must, but keeps the head, the last job and a chosen one', () => {
  expect(describeRows('111222333444', 5, 4)).toBe('0 +3 4 +6 11');
});

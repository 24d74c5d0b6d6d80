import { expect, test } from 'vitest';
import { createScoreFormat } from './format-score.ts';

const write = (scores: number[], room: number) => scores.map(createScoreFormat(scores, room));

test('leaves out shared leading digits only when it has to', () => {
  const scores = [2 ** 32 + 1, 2 ** 32 + 2];
  expect(write(scores, 100)).toEqual(['4 294 967 297', '4 294 967 298']);
  expect(write(scores, 70)).toEqual(['…967 297', '…967 298']);
  expect(write(scores, 45)).toEqual(['…297', '…298']);
});

test('writes nothing if the digits that decide the order do not fit', () => {
  expect(write([2 ** 32 + 400, 2 * 2 ** 32 + 1], 45)).toEqual([undefined, undefined]);
});

import { expect, test } from 'vitest';
import { anchor, centred, grid, inset } from './layout.ts';

const AREA = { x: 10, y: 20, width: 110, height: 50 };

test('a grid fills its area row by row', () => {
  const cell = grid(AREA, { columns: 2, rows: 2, gap: 10 });
  expect([cell(0), cell(3)]).toEqual([
    { x: 10, y: 20, width: 50, height: 20 },
    { x: 70, y: 50, width: 50, height: 20 },
  ]);
});

test('an anchor is outside its side by the gap', () => {
  expect(anchor(AREA, 'left', 4)).toEqual({ x: 6, y: 45 });
  expect(anchor(AREA, 'bottom', 4)).toEqual({ x: 65, y: 74 });
});

test('an inset rectangle keeps its centre', () => {
  expect(inset(AREA, 5, 10)).toEqual(centred(anchor(AREA, 'centre'), 100, 30));
});

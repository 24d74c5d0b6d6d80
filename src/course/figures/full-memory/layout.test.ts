import { pairs, range } from 'd3-array';
import { expect, test } from 'vitest';
import { HEIGHT, layOut } from './layout.ts';
import { CAPACITY } from './model.ts';

test.each([
  { width: 280, height: HEIGHT.narrow, isNarrow: true },
  { width: 758, height: HEIGHT.wide, isNarrow: false },
])('jobs enter and leave the tank over its rim at $width px', (size) => {
  const { tank, route, tankCell, producerCell, evictedCell } = layOut(size);
  const isInside = (x: number): boolean => x > tank.x && x < tank.x + tank.width;
  for (const cell of range(CAPACITY).map(tankCell)) {
    for (const points of [route(producerCell(2), cell), route(cell, evictedCell(3))]) {
      const crossing = pairs(points).find(([from, to]) => isInside(from.x) !== isInside(to.x))!;
      expect(Math.max(...crossing.map(({ y }) => y))).toBeLessThan(tank.y);
    }
  }
});

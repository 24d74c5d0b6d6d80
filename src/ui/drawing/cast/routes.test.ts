import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { drop, follow, hop, over } from './routes.ts';

const point = fc.record({ x: fc.integer({ min: 0, max: 800 }), y: fc.integer({ min: 0, max: 400 }) });

test.each([
  ['hop', hop(40)],
  ['over', over(100)],
  ['drop', drop],
])('%s starts and ends where it is told to, even if those are the same point', async (_, route) => {
  const check = (from, to) => {
    const at = follow(route(from, to));
    for (const [share, end] of [
      [0, from],
      [1, to],
    ])
      expect(Math.hypot(at(share).x - end.x, at(share).y - end.y)).toBeLessThan(0.01);
  };
  await fc.assert(fc.property(point, point, check), {
    examples: [
      [
        { x: 5, y: 5 },
        { x: 5, y: 5 },
      ],
    ],
  });
});

test('over stays in its lane until it is nearly above its target', () => {
  const points = over(100)({ x: 700, y: 250 }, { x: 200, y: 300 });
  expect(points.filter(({ x, y }) => x > 240 && x < 660 && y > 100)).toEqual([]);
  expect(Math.min(...points.map(({ y }) => y))).toBe(100);
});

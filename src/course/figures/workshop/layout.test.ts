import { expect, test } from 'vitest';
import { HEIGHT, layOut, measureSlots } from './layout.ts';
import { findWay } from './moves.ts';

const crowded = (width: number) => {
  const isNarrow = width < 520;
  const stage = { width, isNarrow, height: HEIGHT[isNarrow ? 'narrow' : 'wide'] };
  return layOut(stage, { wait: 1, prioritized: 9, repeat: true, board: true, failed: true });
};

test.each([280, 372, 520, 1350])('has room for the next job of each waiting key at %i px', (width) => {
  const { delayed, wait, prioritized } = crowded(width).boxes;
  for (const box of [delayed, wait, prioritized])
    expect(measureSlots(box, 9, false, width < 520).capacity).toBeGreaterThan(0);
});

test('leads a due job through the ready keys to the worker, and an undone one back', () => {
  const layout = crowded(1350);
  const { promote, take } = layout.ways;
  expect(findWay(layout, 'delayed', 'active')).toEqual([...promote, ...take]);
  expect(findWay(layout, 'active', 'wait')).toEqual(take.toReversed());
});

test.each([372, 873])('puts the worker on the left, and the next job nearest to it, at %i px', (width) => {
  const { worker, app, boxes } = crowded(width);
  const { place } = measureSlots(boxes.delayed, 2, false, width < 520);
  expect(worker.x).toBeLessThan(app.x);
  expect(boxes.wait.x).toBeLessThan(boxes.prioritized.x);
  expect(place(0).x).toBeLessThan(place(1).x);
});

test('lines up finished jobs with the latest on the right', () => {
  const { place } = measureSlots(crowded(873).boxes.completed, 2, true, false);
  expect(place(0).x).toBeGreaterThan(place(1).x);
});

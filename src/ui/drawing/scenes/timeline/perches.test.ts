import { pairs } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { measureTimeline } from './measures.ts';
import { perchJobs } from './perches.ts';
import { spread } from './spread.ts';

const measure = (width: number) => measureTimeline(width, width < 520 ? 380 : 472, width < 520, [0, 600]);
const jobsAt = (dues: number[]) =>
  dues.toSorted((a, b) => a - b).map((due, rank) => ({ member: `job-${rank}`, due, state: 'waiting' }));

test.each([280, 372, 758])('at %i px, two jobs that share a time stay full-sized, and three do not', (width) => {
  const isSmall = (count) =>
    perchJobs(jobsAt(Array(count).fill(240)), 0, measure(width)).map(({ look }) => Boolean(look.side));
  expect(isSmall(2)).toEqual([false, false]);
  expect(isSmall(3)).toEqual([true, true, true]);
});

test('finds room for any six jobs, above their due times and clear of each other’s labels', async () => {
  const time = fc.integer({ min: 0, max: 20 }).map((step) => 30 * step);
  await fc.assert(
    fc.property(
      fc.array(time, { minLength: 6, maxLength: 6 }),
      time,
      fc.integer({ min: 280, max: 800 }),
      (dues, now, width) => {
        const measures = measure(width);
        const perches = perchJobs(jobsAt(dues), now, measures);
        expect(perches.map(({ x }) => x).toSorted()).toEqual(dues.map(measures.x).toSorted());
        for (const row of Map.groupBy(perches, ({ y }) => y).values()) {
          const labels = row
            .map(({ x, boxes: [box] }) => [x + box.x, x + box.x + box.width])
            .toSorted((a, b) => a[0] - b[0]);
          for (const [before, after] of pairs([[0, 0], ...labels, [width, width]]))
            expect(after[0] - before[1]).toBeGreaterThan(-0.01);
        }
      },
    ),
    { numRuns: 300 },
  );
});

test('leaves out jobs that cannot fit, but never the head or a job that is kept', () => {
  const shown = perchJobs(jobsAt(Array(20).fill(240)), 0, measure(372), 'job-17').map(({ job }) => job.member);
  expect(shown.length).toBeLessThan(20);
  expect(shown).toEqual(expect.arrayContaining(['job-0', 'job-17']));
});

test('two labels that overlap move apart equally, unless that is too far', () => {
  const labels = [100, 140].map((x) => ({ x, width: 60 }));
  expect(spread(labels, 0, 300, 20)).toEqual([-10, 10]);
  expect(spread(labels, 0, 300, 5)).toBeUndefined();
});

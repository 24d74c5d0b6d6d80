import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { placeCallout } from './callout.ts';
import { measureTimeline } from './measures.ts';
import { perchJobs, perchWhileHeld } from './perches.ts';

const SCORES = [1_706_648_460, 6_990_432_092_160_000];
const measure = (width) => measureTimeline(width, width < 520 ? 380 : 424, width < 520, [0, 600]);
const jobsAt = (dues, score) =>
  dues.toSorted((a, b) => a - b).map((due, rank) => ({ member: `welcome${rank}`, due, state: 'waiting', score }));

function place(jobs, rank, now, measures) {
  const perches = perchJobs(jobs, now, measures);
  const perch = perches.find(({ job }) => job === jobs[rank]);
  return { perch, ...placeCallout(perch, perches, measures) };
}

test.each(SCORES)('on a laptop, the head of the lesson’s jobs has a clear spot for the score %i', (score) => {
  const dues = [60, 150, 240, 240, 390, 480];
  for (const width of [600, 660, 758])
    for (const claimed of dues.keys())
      expect.soft(place(jobsAt(dues.slice(claimed), score), 0, 195, measure(width)).isClear).toBe(true);
});

test('a callout stays on the stage, hides no other job’s labels if it is clear, and doesn’t move with the clock', async () => {
  const time = fc.integer({ min: 0, max: 20 }).map((step) => 30 * step);
  const dues = fc.array(time, { minLength: 6, maxLength: 6 });
  const widths = fc.integer({ min: 280, max: 800 });
  await fc.assert(
    fc.property(dues, fc.nat(5), time, widths, fc.constantFrom(...SCORES), (times, rank, now, width, score) => {
      const jobs = jobsAt(times, score);
      const [callout, atStart] = [now, 0].map((each) => place(jobs, rank, each, measure(width)));
      expect(callout.perch.x + callout.x).toBeGreaterThan(0);
      expect(callout.perch.x + callout.x + callout.width).toBeLessThan(width);
      if (callout.isClear) expect(callout.covered.filter((job) => job !== jobs[rank])).toEqual([]);
      const coversOwnJob = callout.perch.look.side && callout.x < 0 && callout.x + callout.width > 0;
      expect(callout.isClear && coversOwnJob).toBeFalsy();
      expect([callout.x, callout.y]).toEqual([atStart.x, atStart.y]);
    }),
    { numRuns: 300 },
  );
});

test('a dragged job’s callout stays in place of its labels as it passes other jobs', () => {
  const measures = measure(718);
  const spots = [390, 300, 240, 150].map((due) => {
    const jobs = jobsAt([60, 150, 240, 240, 390], SCORES[0]);
    jobs[4].due = due;
    const perches = perchWhileHeld(jobs, { member: jobs[4].member, due: 390 }, 195, measures);
    const held = perches.find(({ job }) => job === jobs[4]);
    const { x, y, isLabel } = placeCallout(held, perches, measures, true);
    return { x, y, isLabel };
  });
  for (const spot of spots) expect(spot).toEqual({ ...spots[0], isLabel: true });
});

import { minIndex, quantile, range } from 'd3-array';
import { expect, test } from 'vitest';
import { fewestSlots, MAX_SLOTS, timeToClear, waitAt95 } from './erlang.ts';

/** The waits of `jobs` random arrivals, in seconds, after a `backlog` that is there from the start. */
function simulate(slots, { jobsPerMinute, duration }, jobs, backlog = 0) {
  let state = 20_240_130;
  const exponential = (mean) => -mean * Math.log((state = (state * 48_271) % (2 ** 31 - 1)) / (2 ** 31 - 1));
  const freeAt = range(slots).map(() => 0);
  let now = 0;
  return range(backlog + jobs).map((index) => {
    if (index >= backlog) now += exponential(60 / jobsPerMinute);
    const slot = minIndex(freeAt);
    const started = Math.max(now, freeAt[slot]);
    freeAt[slot] = started + exponential(duration);
    return { added: now, wait: started - now };
  });
}

test.each([
  [11, 10, 5, 4, '4.6'],
  [180, 2, 1, 9, '0.91'],
  [3000, 2, 1, 105, '0.93'],
])('%i jobs a minute of %i s, starting within %i s, need %i slots', (jobsPerMinute, duration, target, slots, wait) => {
  const traffic = { jobsPerMinute, duration };
  expect(fewestSlots(traffic, target)).toBe(slots);
  expect(waitAt95(slots, traffic).toPrecision(2)).toBe(wait);
  expect(waitAt95(slots - 1, traffic)).toBeGreaterThan(target);
});

test.each([
  [11, 10, 5],
  [180, 2, 1],
  [30, 0.5, 2],
])('predicts a simulation of %d jobs a minute of %d s', (jobsPerMinute, duration, target) => {
  const traffic = { jobsPerMinute, duration };
  const slots = fewestSlots(traffic, target);
  const simulated = quantile(simulate(slots, traffic, 300_000), 0.95, ({ wait }) => wait);
  expect(simulated / waitAt95(slots, traffic)).toBeCloseTo(1, 1);
});

test('predicts when a simulated backlog has gone', () => {
  const traffic = { jobsPerMinute: 180, duration: 2 };
  const { added } = simulate(9, traffic, 150_000, 50_000).find(({ wait }, index) => index > 50_000 && wait === 0);
  expect(added / timeToClear(50_000, 9, traffic)).toBeCloseTo(1, 1);
});

test('never answers with slots that only just keep up', () => {
  expect(fewestSlots({ jobsPerMinute: 180, duration: 2 }, 1e12)).toBe(7);
});

test('answers up to the limit, and no further', () => {
  expect(fewestSlots({ jobsPerMinute: 99_999, duration: 60 }, 1000)).toBe(MAX_SLOTS);
  expect(fewestSlots({ jobsPerMinute: 99_999, duration: 60 }, 1)).toBeUndefined();
});

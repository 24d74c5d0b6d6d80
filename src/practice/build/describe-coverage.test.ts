import { expect, test } from 'vitest';
import { describeCoverage } from './describe-coverage.ts';

const scenario = (orders?: number, isComplete = true) => ({ title: '', orders, runs: 1, isComplete });

test.each([
  [[scenario()], '1 case'],
  [[scenario(1)], '1 case, the only order'],
  [[scenario(), scenario(6), scenario(1200)], '3 cases, all 1,206 orders'],
  [[scenario(6), scenario(500, false)], '2 cases, 506 orders, but the search was incomplete'],
])('describes coverage %#', (scenarios, text) => {
  expect(describeCoverage(scenarios)).toBe(text);
});

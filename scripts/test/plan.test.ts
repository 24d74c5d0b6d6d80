import { expect, test } from 'vitest';
import { planRun } from './plan.ts';

const QUICK_STEPS = ['types', 'lint', 'unit', 'differential', 'build', 'browser'];
const ALL_STEPS = [...QUICK_STEPS, 'published', 'engines'];

test.each([
  { args: [], names: QUICK_STEPS, isQuick: true, shouldRecord: false },
  { args: ['all'], names: ALL_STEPS, isQuick: false, shouldRecord: false },
  { args: ['unit', 'all'], names: ALL_STEPS, isQuick: false, shouldRecord: false },
  { args: ['browser', 'build'], names: ['build', 'browser'], isQuick: false, shouldRecord: false },
  { args: ['--record'], names: ALL_STEPS, isQuick: false, shouldRecord: true },
  { args: ['unit', 'differential', '--record'], names: ['unit', 'differential'], isQuick: false, shouldRecord: true },
])('$args runs $names', ({ args, ...expected }) => {
  const { steps, ...options } = planRun(args);
  expect({ names: steps.map((step) => step.name), ...options }).toEqual(expected);
});

test('the quick run installs only Redis and Chromium', () => {
  const programs = planRun([]).steps.flatMap(({ required = [], optional = [] }) => [...required, ...optional]);
  expect(new Set(programs)).toEqual(new Set(['redis-server', 'chromium']));
});

test('rejects an unknown step and lists the choices', () => {
  expect(() => planRun(['all', 'units'])).toThrow(/no step "units".*all, types, lint/);
});

test('refuses to record a partial run', () => {
  expect(() => planRun(['unit', '--record'])).toThrow('--record needs both');
});

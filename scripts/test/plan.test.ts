import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planRun } from './plan.ts';

const QUICK_STEPS = ['types', 'lint', 'unit', 'differential', 'build', 'browser'];
const ALL_STEPS = ['types', 'lint', 'unit', 'differential', 'build', 'browser', 'published', 'engines'];

test.each([
  { args: [], names: QUICK_STEPS, shouldRecord: false },
  { args: ['all'], names: ALL_STEPS, shouldRecord: false },
  { args: ['unit', 'all'], names: ALL_STEPS, shouldRecord: false },
  { args: ['browser', 'build'], names: ['build', 'browser'], shouldRecord: false },
  { args: ['--record'], names: ALL_STEPS, shouldRecord: true },
  { args: ['unit', 'differential', '--record'], names: ['unit', 'differential'], shouldRecord: true },
  { args: ['e2e/published/published.spec.ts'], names: ['published'], shouldRecord: false },
  { args: ['e2e/engines', 'e2e/home.spec.ts'], names: ['engines', 'browser'], shouldRecord: false },
  { args: ['e2e/home.spec.ts', 'src/lib', 'build'], names: ['build', 'unit', 'browser'], shouldRecord: false },
])('$args runs $names', ({ args, ...expected }) => {
  const { steps, ...options } = planRun(args);
  expect({ names: steps.map((step) => step.name), ...options }).toEqual(expected);
});

const commandOf = (...args) => planRun(args).steps.at(-1).commands.flat().join(' ');

test('a named step includes its slow tests', () => {
  expect(commandOf()).toContain('@quick');
  expect(commandOf('browser')).not.toContain('@quick');
  expect(commandOf('unit')).not.toContain('slow');
});

test('a folder runs its slow tests only if they are named or it has no others', () => {
  const slow = 'tests/differential/watch.slow.test.ts';
  expect(commandOf('tests/differential')).toContain('trim.test.ts');
  expect(commandOf('tests/differential')).not.toContain(slow);
  expect(commandOf('tests/differential', slow)).toContain(slow);
  expect(commandOf('tests/conformance/advice/')).toContain('.slow.test.ts');
});

test('the workflow’s jobs run every step between them', () => {
  const [, jobs] = /steps: \[(.*)\]/.exec(readFileSync('.github/workflows/ci.yml', 'utf8'));
  expect(new Set(jobs.split(/,? /))).toEqual(new Set(ALL_STEPS));
});

test('rejects a path that has no tests', () => {
  expect(() => planRun(['src/lib/store.ts'])).toThrow('has no tests');
});

test('the quick run installs only Redis and Chromium', () => {
  const programs = planRun([]).steps.flatMap(({ required = [], optional = [] }) => [...required, ...optional]);
  expect(new Set(programs)).toEqual(new Set(['redis-server', 'chromium']));
});

test('rejects an unknown step and lists the choices', () => {
  expect(() => planRun(['all', 'units'])).toThrow(/no step or path "units".*all, types, lint/);
});

test('refuses to record a partial run', () => {
  expect(() => planRun(['unit', '--record'])).toThrow('--record needs both');
});

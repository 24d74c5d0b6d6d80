import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { listPlaywrightFailures, listVitestFailures } from './failures.ts';
import { planRun } from './plan.ts';
import { describeFailures, runSteps } from './run-steps.ts';
import { ALL_STEPS } from './steps.ts';

const runWith = (failing) =>
  runSteps(ALL_STEPS, ({ name }) => ({ status: name in failing ? 'failed' : 'passed', failures: failing[name] ?? [] }));
const namesOf = (outcomes, wanted) => outcomes.filter(({ status }) => status === wanted).map(({ step }) => step.name);

test('carries on after a step fails', () => {
  expect(namesOf(runWith({ types: [], unit: [], browser: [] }), 'passed')).toEqual([
    'lint',
    'differential',
    'build',
    'published',
    'engines',
  ]);
});

test('skips the steps that need a build that failed, and says so', () => {
  const outcomes = runWith({ build: [] });
  expect(namesOf(outcomes, 'skipped')).toEqual(['browser', 'published', 'engines']);
  expect(describeFailures(outcomes)[1]).toBe(
    'browser did not run, because build failed.\n  Rerun: npm test -- build browser',
  );
});

test('lists every failed test with a command that reruns it', () => {
  const testResults = [
    {
      name: resolve('src/lib/time.test.ts'),
      status: 'failed',
      assertionResults: [
        { status: 'failed', fullName: 'rounds' },
        { status: 'passed', fullName: 'parses' },
      ],
    },
    { name: resolve('scripts/cli.test.ts'), status: 'failed', assertionResults: [] },
    { name: resolve('scripts/test/plan.test.ts'), status: 'passed', assertionResults: [] },
  ];
  const specs = [
    { file: 'home.spec.ts', title: 'opens', ok: false },
    { file: 'home.spec.ts', title: 'closes', ok: true },
  ];
  const descriptions = describeFailures(
    runWith({
      lint: [],
      unit: listVitestFailures(JSON.stringify({ testResults })),
      browser: listPlaywrightFailures(JSON.stringify({ suites: [{ specs: [], suites: [{ specs }] }] })),
      published: [{ file: 'e2e/published/a.spec.ts', title: 'loads' }],
    }),
  );
  expect(descriptions.flatMap((text) => text.split('\n'))).toEqual([
    'lint failed.',
    '  Rerun: npm test -- lint',
    'unit failed.',
    '  src/lib/time.test.ts › rounds',
    '  scripts/cli.test.ts › failed outside any test',
    '  Rerun: npm test -- src/lib/time.test.ts scripts/cli.test.ts',
    'browser failed.',
    '  e2e/home.spec.ts › opens',
    '  Rerun: npm test -- build e2e/home.spec.ts',
    'published failed.',
    '  e2e/published/a.spec.ts › loads',
    '  Rerun: npm test -- build published',
  ]);
  const rerun = descriptions.map((text) => planRun(text.split(' -- ')[1].split(' ')).steps.at(-1).name);
  expect(rerun).toEqual(['lint', 'unit', 'browser', 'published']);
});

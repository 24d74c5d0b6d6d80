import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { matchBrowserTests } from './affected-pages.ts';
import { listUnitRoots } from './affected-units.ts';
import { listChangedSteps } from './changed-steps.ts';
import { ALL_STEPS } from './steps.ts';

const stepsFor = (...files) => listChangedSteps({ base: 'abc', files });
const isSelected = (file, title) => new RegExp(matchBrowserTests([file])).test(`chromium ${title}`);

test.each(['package-lock.json', 'vitest.config.ts', 'scripts/serve/site.ts', 'src/site/build/chunks.ts', 'new/file'])(
  'runs everything when %s changes',
  (file) => expect(stepsFor('README.md', file)).toBe(ALL_STEPS),
);

test.each(['src/ui/figure/card.css', 'src/course/figures/shared/a.ts', 'src/new/a.ts', 'content/deleted.mdx'])(
  'runs every browser test when %s changes',
  (file) => expect(stepsFor(file).slice(-3)).toEqual(ALL_STEPS.slice(-3)),
);

test.each(['src/course/figures/ladder/Figure.tsx', 'content/r4-03/index.mdx'])('sweeps only what shows %s', (file) => {
  expect(isSelected(file, 'figures.spec.ts ladder on /r4-03/: steps are announced')).toBe(true);
  expect(isSelected(file, 'pages.spec.ts /r4-03/ is light')).toBe(true);
  expect(isSelected(file, 'scenes.spec.ts a finger drags')).toBe(true);
  expect(isSelected(file, 'lab.spec.ts runs a program @quick')).toBe(true);
  expect(isSelected(file, 'figures.spec.ts retry-ladder on /r4-04/: steps are announced')).toBe(false);
  expect(isSelected(file, 'pages.spec.ts /r4-03/zpopmin/ is light')).toBe(false);
  expect(isSelected(file, 'lab-editor.spec.ts completes an option')).toBe(false);
});

test('selects a figure’s tests by its id, where that differs from its folder', () => {
  expect(isSelected('src/course/figures/wait-first/Figure.tsx', 'figures.spec.ts zpopmin-head: resets')).toBe(true);
});

test.each(['crash-point', 'counter-toggle'])('selects a spec that finds %s by its title', (figure) => {
  expect(isSelected(`src/course/figures/${figure}/Figure.tsx`, 'teach.spec.ts fills a projector')).toBe(true);
});

test.each(['src/practice/build/BuildQueue.tsx', 'src/tools/inspector/a.ts', 'src/course/figures/clock/Figure.tsx'])(
  'runs the Firefox and WebKit tests, which use %s',
  (file) => expect(stepsFor(file).at(-1).name).toBe('engines'),
);

test.each([
  ['src/practice/exercises/retry-storm/index.ts', 'exercise.spec.ts checks a fix'],
  ['src/engine/testing/loop-guard.ts', 'package.spec.ts installs'],
  ['src/engine/testing/README.md', 'lab.spec.ts runs a program @quick'],
  ['.gitignore', 'package.spec.ts installs'],
  ['.github/workflows/ci.yml', 'lab.spec.ts runs a program @quick'],
])('builds once and runs only a few browser tests when %s changes', (file, title) => {
  expect(stepsFor(file).map(({ name }) => name)).toEqual(['types', 'lint', 'unit', 'build', 'browser']);
  expect(isSelected(file, title)).toBe(true);
  expect(isSelected(file, 'lab-editor.spec.ts completes an option')).toBe(false);
});

test('names only specs that exist', () => {
  const files = ['content/basics.mdx', 'src/engine/checker/a.ts', 'src/engine/redis/commands/a.ts'];
  const specs = matchBrowserTests(files)
    .replaceAll('\\', '')
    .match(/[\w-]+\.spec\.ts/g);
  expect(specs.filter((spec) => !existsSync(`e2e/${spec}`))).toEqual([]);
});

test('lets Playwright select the specs that were edited', () => {
  expect(stepsFor('e2e/home.spec.ts').at(-1).commands[0]).toContain('--only-changed=abc');
});

test('gives Vitest only the quick tests when nothing has changed', () => {
  expect(listUnitRoots([])).toContain('src/lib/time.test.ts');
  expect(listUnitRoots([]).filter((file) => file.includes('.slow.'))).toEqual([]);
});

test.each([
  ['content/field-notes/million-scheduled.mdx', 'tests/conformance/production/job-size.slow.test.ts'],
  ['examples/customer-order.js', 'tests/conformance/advice/customer-order.slow.test.ts'],
  ['examples/starter/src/main.js', 'src/site/build/tarballs.ts'],
  ['src/engine/diagnosis/rules/jobs.ts', 'tests/conformance/advice/advice-text.ts'],
  ['docs/browsers.md', 'tests/browser-support.slow.test.ts'],
  ['src/engine/checker/queue/fixtures/independent/a.js', 'src/engine/checker/queue/independent.slow.test.ts'],
  ['src/engine/redis/index.ts', 'scripts/serve/sim.slow.test.ts'],
])('knows that %s is used by %s without an import', (file, user) => {
  expect(listUnitRoots([file])).toContain(user);
});

import { isProjectAffected, matchBrowserTests, REPOSITORY_SETTINGS } from './affected-pages.ts';
import { listUnitRoots } from './affected-units.ts';
import type { Change } from './changed-files.ts';
import { ALL_STEPS, playwrightStep, QUICK_STEPS, vitestStep, type Step } from './steps.ts';

/** The files whose effects the rules can follow. Anything else, such as the lock file or the build, runs every test. */
const UNDERSTOOD =
  /^(?:src\/(?!site\/build\/)|(?:content|docs|bench|e2e|examples|public|tests|scripts\/cards)\/|[A-Z]+\.md$|\.gitignore$)|\.test\.ts$/;
/** Files in e2e/ that the `published` and `engines` steps may use. */
const SHARED_E2E = /^e2e\/(?![^/]+\.spec\.ts$)/;

const browser = (...args: string[]): Step => playwrightStep('browser', '--project=chromium', ...args);
const pick = (steps: readonly Step[], ...names: string[]): Step[] => steps.filter(({ name }) => names.includes(name));

/** The quick tests, and the slow and browser tests that the rules connect with a change. */
export function listChangedSteps({ base, files }: Change): readonly Step[] {
  if (!files.every((file) => UNDERSTOOD.test(file) || REPOSITORY_SETTINGS.test(file))) return ALL_STEPS;
  const touches = (pattern: RegExp): boolean => files.some((file) => pattern.test(file));
  const titles = matchBrowserTests(files);
  return [
    ...pick(!titles || touches(/\.astro$/) ? ALL_STEPS : QUICK_STEPS, 'types', 'lint'),
    vitestStep('unit', 'related', ...listUnitRoots(files)),
    ...pick(ALL_STEPS, 'build'),
    titles ? browser(`--grep=${titles}`) : browser(),
    ...(titles && touches(/^e2e\//)
      ? [browser(`--only-changed=${base}`, `--grep-invert=${titles}`, '--pass-with-no-tests')]
      : []),
    ...pick(ALL_STEPS, 'published', 'engines').filter(
      ({ name }) => touches(SHARED_E2E) || isProjectAffected(name, files),
    ),
  ];
}

import { existsSync, globSync, statSync } from 'node:fs';
import { readChange } from './changed-files.ts';
import { listChangedSteps } from './changed-steps.ts';
import { ALL_STEPS, playwrightStep, QUICK_STEPS, vitestStep, type Step } from './steps.ts';

export interface Plan {
  /** In running order. */
  readonly steps: readonly Step[];
  readonly shouldRecord: boolean;
}

const NAMES = ALL_STEPS.map(({ name }) => name);
/** These browser tests need their own build or browsers, so naming one runs its whole step. */
const HAS_OWN_STEP = /\be2e[\\/](published|engines)[\\/]/;

/**
 * Turns the arguments of `npm test` into the steps to run. An argument is `all`, a step, a path or `--record`,
 * unless they are `changed` and an optional Git ref.
 * @throws {Error} if an argument selects no tests, or `--record` would miss some of those that use a real server
 */
export function planRun(args: readonly string[]): Plan {
  if (args.length === 0) return { steps: QUICK_STEPS, shouldRecord: false };
  if (args.includes('changed')) {
    if (args[0] !== 'changed' || args.length > 2) throw new Error('Usage: npm test -- changed [REF]');
    return { steps: listChangedSteps(readChange(args[1] ?? 'HEAD')), shouldRecord: false };
  }

  const shouldRecord = args.includes('--record');
  const targets = args.filter((arg) => arg !== '--record');
  const names = targets.length === 0 || targets.includes('all') ? NAMES : targets;
  if (shouldRecord && !['unit', 'differential'].every((name) => names.includes(name)))
    throw new Error('--record needs both the unit and differential steps.');

  const files = targets.filter((target) => target !== 'all' && !NAMES.includes(target)).flatMap(findTests);
  const ownSteps = new Set(files.flatMap((file) => HAS_OWN_STEP.exec(file)?.[1] ?? []));
  const specs = files.filter((file) => file.endsWith('.spec.ts') && !HAS_OWN_STEP.test(file));
  const units = files.filter((file) => !file.endsWith('.spec.ts'));
  const steps = [
    ...ALL_STEPS.filter(({ name }) => names.includes(name) || ownSteps.has(name)),
    ...(units.length > 0 ? [vitestStep('unit', ...units)] : []),
    ...(specs.length > 0 ? [playwrightStep('browser', ...specs)] : []),
  ];
  return { steps, shouldRecord };
}

/** A test file, or the quick tests in a folder. A folder that has only slow tests gives those. */
function findTests(path: string): string[] {
  if (!existsSync(path))
    throw new Error(`There is no step or path "${path}". The steps are: all, ${NAMES.join(', ')}, changed.`);
  const tests = globSync(statSync(path).isDirectory() ? `${path}/**/*.{ts,js}` : path).filter((file) =>
    /\.(?:test|spec)\.[jt]s$/.test(file),
  );
  if (tests.length === 0) throw new Error(`${path} has no tests. Name a test file or a folder that has some.`);
  const quick = tests.filter((file) => !file.endsWith('.slow.test.ts'));
  return quick.length > 0 ? quick : tests;
}

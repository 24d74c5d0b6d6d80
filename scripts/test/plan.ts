import { STEPS, type Step } from './steps.ts';

export interface Plan {
  /** In running order. */
  readonly steps: readonly Step[];
  /** Whether each step skips its slow tests. */
  readonly isQuick: boolean;
  readonly shouldRecord: boolean;
}

/**
 * Turns the arguments of `npm test` into the steps to run. Any argument turns the slow tests on.
 * @throws {Error} if a step is unknown, or `--record` would miss some of the tests that use a real server
 */
export function planRun(args: readonly string[]): Plan {
  if (args.length === 0) return { steps: STEPS.filter((step) => !step.isSlow), isQuick: true, shouldRecord: false };

  const names = args.filter((arg) => arg !== '--record');
  const choices = ['all', ...STEPS.map((step) => step.name)];
  const unknown = names.find((name) => !choices.includes(name));
  if (unknown !== undefined) throw new Error(`There is no step "${unknown}". Choose from: ${choices.join(', ')}.`);

  const isSelected = (name: string): boolean => names.length === 0 || names.includes('all') || names.includes(name);
  const shouldRecord = args.includes('--record');
  if (shouldRecord && !['unit', 'differential'].every(isSelected))
    throw new Error('--record needs both the unit and differential steps.');
  return { steps: STEPS.filter((step) => isSelected(step.name)), isQuick: false, shouldRecord };
}

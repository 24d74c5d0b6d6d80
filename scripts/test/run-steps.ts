import type { Failure } from './failures.ts';
import type { Step } from './steps.ts';

export interface Result {
  readonly status: 'passed' | 'failed' | 'skipped';
  readonly failures: readonly Failure[];
}

export type Outcome = Result & { readonly step: Step };

/** Runs every step, except those that need the output of one that failed. */
export function runSteps(steps: readonly Step[], run: (step: Step) => Result): Outcome[] {
  const outcomes: Outcome[] = [];
  for (const step of steps) {
    const isBlocked = outcomes.some((earlier) => earlier.step.name === step.needs && earlier.status !== 'passed');
    outcomes.push({ step, ...(isBlocked ? { status: 'skipped', failures: [] } : run(step)) });
  }
  return outcomes;
}

/** Describes each step that did not pass, with its failed tests and the command that reruns them. */
export function describeFailures(outcomes: readonly Outcome[]): string[] {
  return outcomes
    .filter(({ status }) => status !== 'passed')
    .map(({ step: { name, needs, optional }, status, failures }) => {
      // A step that installs programs of its own cannot be rerun by naming its files.
      const targets = failures.length > 0 && !optional ? new Set(failures.map(({ file }) => file)) : [name];
      return [
        status === 'skipped' ? `${name} did not run, because ${needs} failed.` : `${name} failed.`,
        ...failures.map(({ file, title }) => `  ${file} › ${title}`),
        `  Rerun: npm test -- ${[...(needs ? [needs] : []), ...targets].join(' ')}`,
      ].join('\n');
    });
}

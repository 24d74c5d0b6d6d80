import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import { ChangedCode } from '#workbench/ChangedCode.tsx';
import type { Exercise } from './exercise.ts';

interface HelpProps {
  readonly task: Pick<Exercise, 'explanation' | 'solution'> & {
    /** A task that comes in parts has a list for each part. */
    readonly hints: readonly string[] | readonly (readonly string[])[];
  };
  /** The code that the reader started from, against which the solution's changes are marked. */
  readonly before: string;
  /** Shown under the solution. */
  readonly action?: ReactNode;
  /** Further `<details>` elements. */
  readonly children?: ReactNode;
}

/** The hints and the solution of an exercise or a step, each closed until the reader asks for it. */
export function Help({ task: { hints, explanation, solution }, before, action, children }: HelpProps): ReactNode {
  const labelled = hints.flatMap((entry, index) =>
    typeof entry === 'string'
      ? [{ label: `Hint ${index + 1}`, hint: entry }]
      : entry.map((hint, position) => ({ label: `Part ${index + 1}, hint ${position + 1}`, hint })),
  );
  return (
    <div className="exercise-help">
      {labelled.map(({ label, hint }) => (
        <details key={hint}>
          <summary>{label}</summary>
          <p>
            <Prose text={hint} />
          </p>
        </details>
      ))}
      <details>
        <summary>Solution</summary>
        <p>
          <Prose text={explanation} />
        </p>
        <ChangedCode source={solution} before={before} />
        {action}
      </details>
      {children}
    </div>
  );
}

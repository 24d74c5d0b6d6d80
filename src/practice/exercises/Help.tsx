import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import { ChangedCode } from '#workbench/ChangedCode.tsx';
import type { Exercise } from './exercise.ts';

interface HelpProps {
  readonly task: Pick<Exercise, 'hints' | 'explanation' | 'solution'>;
  /** The code that the reader started from, against which the solution's changes are marked. */
  readonly before: string;
  /** Shown under the solution. */
  readonly action?: ReactNode;
  /** Further `<details>` elements. */
  readonly children?: ReactNode;
}

/** The hints and the solution of an exercise or a step, each closed until the reader asks for it. */
export function Help({ task: { hints, explanation, solution }, before, action, children }: HelpProps): ReactNode {
  return (
    <div className="exercise-help">
      {hints.map((hint, index) => (
        <details key={hint}>
          <summary>Hint {index + 1}</summary>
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

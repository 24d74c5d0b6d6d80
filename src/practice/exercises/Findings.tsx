import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { Finding } from './exercise.ts';

export function Findings({ findings }: { readonly findings: readonly Finding[] }): ReactNode {
  return (
    <ul>
      {findings.map(({ passed, text, steps = [] }) => (
        <li key={text}>
          <span role="img" aria-label={passed ? 'Passed:' : 'Failed:'} data-passed={passed}>
            {passed ? '✓' : '✗'}
          </span>
          <div>
            <Prose text={text} />
            {steps.length > 0 && (
              <ol aria-label="What happened, in order">
                {steps.map((step, index) => (
                  // oxlint-disable-next-line react/no-array-index-key -- steps repeat, and are never reordered
                  <li key={index}>
                    <Prose text={step} />
                  </li>
                ))}
              </ol>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

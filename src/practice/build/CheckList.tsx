import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { CheckResult } from '#engine/checker/index.ts';
import { describeCoverage, describeOrders } from './describe-coverage.ts';

export function Badge({ passed }: { readonly passed: boolean }): ReactNode {
  return (
    <span className="build-badge" role="img" aria-label={passed ? 'Passed:' : 'Failed:'} data-passed={passed}>
      {passed ? '✓' : '✗'}
    </span>
  );
}

/** The checks that ran. Each one that passed expands to the cases that it tried. */
export function CheckList({ checks }: { readonly checks: readonly CheckResult[] }): ReactNode {
  if (checks.length === 0) return null;
  return (
    <ul className="build-checks" aria-label="Checks">
      {checks.map(({ title, passed, scenarios }) => (
        <li key={title}>
          <Badge passed={passed} />
          {passed ? (
            <details>
              <summary>
                <Prose text={title} /> <small>{describeCoverage(scenarios)}</small>
              </summary>
              <ul>
                {scenarios.map((scenario) => (
                  <li key={scenario.title}>
                    <Prose text={[scenario.title, describeOrders([scenario])].filter(Boolean).join(': ')} />
                  </li>
                ))}
              </ul>
            </details>
          ) : (
            <b>
              <Prose text={title} />
            </b>
          )}
        </li>
      ))}
    </ul>
  );
}

import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { CheckResult } from '#engine/checker/index.ts';
import { describeCoverage, describeOrders } from './describe-coverage.ts';
import { STEPS } from './steps/index.ts';

export function Badge({ passed }: { readonly passed: boolean }): ReactNode {
  return (
    <span className="build-badge" role="img" aria-label={passed ? 'Passed:' : 'Failed:'} data-passed={passed}>
      {passed ? '✓' : '✗'}
    </span>
  );
}

interface CheckListProps {
  readonly checks: readonly CheckResult[];
}

/** The checks that ran, with a list for each part if the last step comes in parts. */
export function CheckList({ checks }: CheckListProps): ReactNode {
  const last = checks.at(-1);
  if (!last) return null;
  const parts = last.part && STEPS[last.step - 1]?.sections;
  return (
    <>
      {parts?.map(({ title }, index) => (
        <div key={title} className="build-checks">
          <h3>
            <Prose text={title} />
          </h3>
          <Checks label={`Part ${index + 1} checks`} checks={checks.filter(({ part }) => part === index + 1)} />
        </div>
      ))}
      <div className="build-checks">
        {parts && <h3>Earlier steps</h3>}
        <Checks label="Checks" checks={checks.filter(({ part }) => !part)} />
      </div>
    </>
  );
}

/** Lists checks. Each one that passed expands to the cases that it tried. */
function Checks({ label, checks }: CheckListProps & { readonly label: string }): ReactNode {
  if (checks.length === 0) return <p className="build-context">We check this part once the one before it passes.</p>;
  return (
    <ul aria-label={label}>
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

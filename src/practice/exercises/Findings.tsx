import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { Finding } from './exercise.ts';
import { BrokenRules } from './Rules.tsx';

export function Findings({ findings }: { readonly findings: readonly Finding[] }): ReactNode {
  const isFirstToQuote = (rule: string, text: string): boolean =>
    findings.find(({ rules }) => rules?.includes(rule))?.text === text;
  return (
    <ul>
      {findings.map(({ passed, text, steps = [], rules = [] }) => (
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
            <BrokenRules rules={rules.filter((rule) => isFirstToQuote(rule, text))} />
          </div>
        </li>
      ))}
    </ul>
  );
}

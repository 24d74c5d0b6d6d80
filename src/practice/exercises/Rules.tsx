import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';

interface RulesProps {
  readonly rules: readonly string[];
}

/** Everything that a check demands, closed until the reader asks for it. */
export function ExactRules({ rules }: RulesProps): ReactNode {
  return (
    <details className="exact-rules">
      <summary>Exact rules</summary>
      <ul>
        {rules.map((rule) => (
          <li key={rule}>
            <Prose text={rule} />
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Quotes the rules that a failure broke. */
export function BrokenRules({ rules }: RulesProps): ReactNode {
  if (rules.length === 0) return null;
  return (
    <blockquote className="broken-rules">
      <b>{rules.length === 1 ? 'The rule:' : 'The rules:'}</b> <Prose text={rules.join(' ')} />
    </blockquote>
  );
}

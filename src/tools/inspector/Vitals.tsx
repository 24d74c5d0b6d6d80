import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { Vital } from '#engine/diagnosis/index.ts';
import './vitals.css';

const STATES = { fine: ['✓', 'Fine'], worrying: ['!', 'Worrying'], unknown: ['?', 'Unknown'] } as const;

export function Vitals({ vitals, owner }: { readonly vitals: readonly Vital[]; readonly owner: ReactNode }): ReactNode {
  return (
    <section>
      <h3>Vital signs{owner && <> for {owner}</>}</h3>
      <ul className="inspector-vitals" aria-label="Vital signs">
        {vitals.map(({ label, state, value }) => (
          <li key={label} data-state={state}>
            <i aria-hidden="true">{STATES[state][0]}</i>
            <b>{state === 'fine' ? label : `${label}?`}</b>{' '}
            <span>
              <em>{STATES[state][1]}.</em> <Prose text={value} />.
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

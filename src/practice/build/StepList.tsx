import type { ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { STEPS } from './steps/index.ts';
import { anchorOf, ENDING } from './use-steps.ts';

interface StepListProps {
  readonly current: number;
  readonly passed: readonly number[];
  readonly onSelect: (step: number) => void;
}

export function StepList({ current, passed, onSelect }: StepListProps): ReactNode {
  return (
    <nav className="build-steps" aria-label="Steps">
      <ol>
        {[...STEPS.map(({ label }) => label), 'Wrap-up'].map((label, index) => {
          const step = index + 1;
          const isPassed = passed.includes(step);
          return (
            <li key={label} id={anchorOf(step)}>
              <Button
                data-early-press
                aria-current={step === current ? 'step' : undefined}
                data-passed={isPassed || undefined}
                onClick={() => onSelect(step)}
              >
                <span className="build-badge" aria-hidden="true">
                  {step === ENDING ? '→' : step}
                </span>
                <span className="build-step-label">{label}</span>
                {isPassed && <span className="visually-hidden">, passed</span>}
              </Button>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}

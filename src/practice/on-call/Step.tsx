import { useId, type ReactNode, type Ref } from 'react';

interface StepProps {
  readonly number: number;
  readonly title: string;
  /** Marks a step that the reader has not reached yet. */
  readonly isAhead?: boolean;
  readonly headingRef?: Ref<HTMLHeadingElement>;
  readonly children: ReactNode;
}

export function Step({ number, title, isAhead = false, headingRef, children }: StepProps): ReactNode {
  const id = useId();
  return (
    <section className="incident-step" aria-labelledby={id} data-ahead={isAhead || undefined}>
      <h3 id={id} ref={headingRef} tabIndex={-1}>
        <span className="incident-number" aria-hidden="true">
          {number}
        </span>
        {title}
      </h3>
      {children}
    </section>
  );
}

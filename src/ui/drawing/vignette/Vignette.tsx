import type { ReactNode } from 'react';
import '../cast/cast.css';
import './vignette.css';

/** Where characters stand. A vignette is 256 units wide and 144 tall. */
export const FLOOR = 124;

interface VignetteProps {
  readonly scenery: 'line' | 'timeline';
  readonly children: ReactNode;
}

/** A small, decorative picture made from the cast. It is one SVG, so it scales to any box and needs no JavaScript. */
export function Vignette({ scenery, children }: VignetteProps): ReactNode {
  return (
    <svg className="vignette" data-scenery={scenery} viewBox="0 0 256 144" aria-hidden="true">
      <path className="vignette-floor" d={`M-999 ${FLOOR}H1255V999H-999z`} />
      {children}
    </svg>
  );
}

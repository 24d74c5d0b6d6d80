import type { ReactNode } from 'react';
import { BODY } from './job-shapes.ts';
import { Standing, type Stance } from './Standing.tsx';

/** The outline of a job that has left, with room for a word inside. */
export function Ghost({ children, ...stance }: Stance & { readonly children?: ReactNode }): ReactNode {
  return (
    <Standing {...stance} className="cast-ghost">
      <svg className="cast-art" data-state="absent" viewBox="-26 -50 52 50">
        <path className="cast-skin" d={BODY} />
      </svg>
      {children}
    </Standing>
  );
}

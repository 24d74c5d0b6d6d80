import type { ReactNode } from 'react';

/** An arrival number. A figure that has stamps also needs the word “arrival” in their colour. */
export function Stamp({ number }: { readonly number: number }): ReactNode {
  return (
    <b className="stamp" aria-hidden="true">
      {number}
    </b>
  );
}

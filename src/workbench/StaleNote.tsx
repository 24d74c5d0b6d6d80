import type { ReactNode } from 'react';

/** Says that a result belongs to earlier code. `button` is the name of the button that gives a new one. */
export function StaleNote({ button }: { readonly button: 'Check' | 'Run' }): ReactNode {
  return <p>{`Your code has changed since this ${button.toLowerCase()}. ${button} it again.`}</p>;
}

import type { ReactNode } from 'react';

/** Renders a sentence, with text between backticks as code. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  // The parts are never reordered.
  // oxlint-disable-next-line react/no-array-index-key
  return text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part));
}

import type { ReactNode } from 'react';

interface StaleNoteProps {
  /** The name of the button that gives a new result. */
  readonly button: 'Check' | 'Run';
  /** Whether the earlier code's failure follows the note. */
  readonly hasFailure?: boolean;
}

/** Says that a result belongs to earlier code. */
export function StaleNote({ button, hasFailure }: StaleNoteProps): ReactNode {
  return (
    <>
      <p>{`Your code has changed since this ${button.toLowerCase()}. ${button} it again.`}</p>
      {hasFailure && <p>This is what happened with your earlier code:</p>}
    </>
  );
}

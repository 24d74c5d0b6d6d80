import type { ReactNode } from 'react';
import type { Summary } from './summarise-exchanges.ts';

/** Text that wraps only at its spaces, and not inside `-inf` or `job-1`, unless a word is wider than the line. */
export function WholeWords({ text }: { readonly text: string }): ReactNode {
  return text.split(/( )/).map((word, index) =>
    /[^\w ]/.test(word) ? (
      // oxlint-disable-next-line react/no-array-index-key -- the words hold no state
      <span key={index} className="whole-word">
        {word}
      </span>
    ) : (
      word
    ),
  );
}

/** A command and its short reply. The arrow stays with the reply's first word. */
export function CommandAndReply({ command, reply }: Pick<Summary, 'command' | 'reply'>): ReactNode {
  return (
    <>
      <span>
        <WholeWords text={command} />
      </span>{' '}
      <span>
        <WholeWords text={`→\u00A0${reply}`} />
      </span>
    </>
  );
}

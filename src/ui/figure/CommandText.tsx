import type { ReactNode } from 'react';
import { keepTogether } from '../Prose.tsx';
import type { Summary } from './summarise-exchanges.ts';

/** Punctuation at which a browser may break a word, with the character on either side. */
const BREAK_IN_WORD = /(\S?[^\w\s:.,"'→]{1,8}\S?)/u;

/** Text that wraps only at its spaces, and not inside `-inf` or `job-1`, unless a word is wider than the line. */
export const WholeWords = ({ text }: { readonly text: string }): ReactNode => keepTogether(text, BREAK_IN_WORD);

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

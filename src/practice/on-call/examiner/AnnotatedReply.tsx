import type { ReactNode } from 'react';
import type { CommandLine } from '#workbench/prompt/cli.ts';
import { annotate } from './annotate.ts';

/** A reply with its scores, times and abbreviations explained beside it. */
export function AnnotatedReply({ line: { command, output } }: { readonly line: CommandLine }): ReactNode {
  return output.split('\n').map((text, index) => {
    const note = annotate(command, text);
    return (
      // oxlint-disable-next-line react/no-array-index-key -- a reply never changes
      <span key={index} className="examiner-line">
        {text}
        {note && (
          <>
            {' '}
            <span className="examiner-note">{note}</span>
          </>
        )}
      </span>
    );
  });
}

import { isShortCronPattern, NUMBER_WITH_UNIT } from '#lib/line-breaks.ts';
import type { ReactNode } from 'react';

/* oxlint-disable react/no-array-index-key -- the parts are never reordered */

/** Keeps each match on one line. @param pattern its only group must be the whole match */
export const keepTogether = (text: string, pattern: RegExp): ReactNode =>
  text.split(pattern).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} className="unbroken">
        {part}
      </span>
    ),
  );

/** Renders a sentence, with text between backticks as code. A quantity or a cron pattern stays on one line. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  return text.split('`').map((part, index) =>
    index % 2 === 0 ? (
      keepTogether(part, NUMBER_WITH_UNIT)
    ) : (
      <code key={index} className={isShortCronPattern(part) ? 'unbroken' : undefined}>
        {part}
      </code>
    ),
  );
}

import { isShortCronPattern, NUMBER_WITH_UNIT } from '#lib/line-breaks.ts';
import type { ReactNode } from 'react';

/* oxlint-disable react/no-array-index-key -- the parts are never reordered */

const keepUnits = (text: string): ReactNode =>
  text.split(NUMBER_WITH_UNIT).map((part, index) =>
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
      keepUnits(part)
    ) : (
      <code key={index} className={isShortCronPattern(part) ? 'unbroken' : undefined}>
        {part}
      </code>
    ),
  );
}

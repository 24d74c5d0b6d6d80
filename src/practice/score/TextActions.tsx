import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button } from '#ui/controls/index.ts';
import { DraftStatus } from '#workbench/drafts/DraftControls.tsx';
import type { ReactNode } from 'react';
import { linkTo } from './link.ts';
import type { FormulaText } from './use-formula-text.ts';

/** Shares and resets a tab's text, and lists its saved versions. `children` are more buttons for the same row. */
export function TextActions({
  tab,
  text,
  source,
  closeLink,
  draft,
  children,
}: FormulaText & { readonly children?: ReactNode }): ReactNode {
  return (
    <>
      <div className="score-actions">
        {children}
        <CopyText what="link" text={() => linkTo(tab, text)} />
        <Button
          disabled={source === 'opening'}
          onClick={
            source === 'link'
              ? closeLink
              : () => draft.store.add('After reset', draft.store.starter, 'Reset the formula.')
          }
        >
          Reset
        </Button>
      </div>
      {source === 'link' ? <p>This formula is from a link. Reset returns to your own.</p> : <DraftStatus {...draft} />}
      {!draft.isSaved && <p role="alert">Your browser didn’t save this formula. Copy its link to keep it.</p>}
    </>
  );
}

import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button } from '#ui/controls/index.ts';
import { DraftStatus } from '#workbench/drafts/DraftControls.tsx';
import type { ReactNode } from 'react';
import { encodeLink, linkTo, readFragment } from './link.ts';
import type { FormulaText } from './use-formula-text.ts';

interface TextActionsProps extends FormulaText {
  /** The text without anything that a link must leave out. */
  readonly linkText: string;
  /** Why the tab would refuse its own text from a link, if it would. */
  readonly textProblem?: string | undefined;
  /** More buttons for the same row. */
  readonly children?: ReactNode;
}

/** Shares and resets a tab's text, and lists its saved versions. */
export function TextActions({
  tab,
  linkText,
  source,
  closeLink,
  draft,
  textProblem,
  children,
}: TextActionsProps): ReactNode {
  const problem = textProblem ?? readFragment(encodeLink(tab, linkText))?.problem;
  return (
    <>
      <div className="score-actions">
        {children}
        {problem ? (
          <Button disabled>Copy link</Button>
        ) : (
          <CopyText what="link" text={() => linkTo(tab, linkText)} source={linkText} />
        )}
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
      {problem && <p>This link can’t be copied, because {problem}.</p>}
      {source === 'link' ? <p>This formula is from a link. Reset returns to your own.</p> : <DraftStatus {...draft} />}
      {!draft.isSaved && <p role="alert">Your browser didn’t save this formula. Copy its link to keep it.</p>}
    </>
  );
}

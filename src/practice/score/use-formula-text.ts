import { findLastDraft } from '#workbench/drafts/store.ts';
import { useDraft, type OpenDraft } from '#workbench/drafts/use-draft.ts';
import { useState } from 'react';

export interface FormulaText {
  readonly tab: string;
  readonly text: string;
  readonly source: 'opening' | 'link' | 'draft';
  readonly edit: (text: string) => void;
  /** Like `edit`, but keeps the reader's own text as an earlier version. `title` names the new one. */
  readonly replace: (text: string, title: string) => void;
  /** Undoes the replacement that the notice describes, if there is one. */
  readonly undo: (() => void) | undefined;
  /** Leaves a link's text for the reader's own. */
  readonly closeLink: () => void;
  readonly draft: OpenDraft;
}

/** A tab's opening can depend on another tab, so its starter is a placeholder that a text field cannot hold. */
const UNTOUCHED = { name: 'score.js', source: '\n' };

export const readSavedText = (tab: string): string | undefined => findLastDraft(`score/${tab}`)?.spec.files[0]?.source;

/** A tab's text. A link's text is only saved once it is edited, and then as a new version. `tab` and `linked` must not change. */
export function useFormulaText(tab: string, opening: string, linked: string | undefined): FormulaText {
  const draft = useDraft(`score/${tab}`, UNTOUCHED);
  const [link, setLink] = useState(linked);
  const saved = draft.file.source === UNTOUCHED.source ? undefined : draft.file.source;

  function closeLink(): void {
    setLink(undefined);
    history.replaceState(history.state, '', `#${tab}`);
  }

  function edit(source: string): void {
    // Typing over a whole formula is ordinary editing, and shouldn't keep a version each time.
    if (link === undefined) return draft.store.edit(source, { removed: 0 });
    draft.store.add('From a link', { ...UNTOUCHED, source }, 'Saved your edit.');
    closeLink();
  }

  const source = link === undefined ? (saved === undefined ? 'opening' : 'draft') : 'link';

  function replace(text: string, title: string): void {
    if (source === 'draft') draft.store.add(title, { ...UNTOUCHED, source: text }, 'Replaced the formula.');
    else edit(text);
  }

  const undo = source === 'link' ? undefined : draft.notice?.undo;
  return { tab, text: link ?? saved ?? opening, source, edit, replace, undo, closeLink, draft };
}

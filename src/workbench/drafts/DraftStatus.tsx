import type { ReactNode } from 'react';
import { Field } from '#ui/controls/fields.tsx';
import { describeDraft, UNSAVED_WARNING } from './store.ts';
import type { OpenDraft } from './use-draft.ts';

/** Offers the other versions of a file, and warns if it cannot be saved. It renders nothing otherwise. */
export function DraftStatus({ store, draft, drafts, isSaved }: OpenDraft): ReactNode {
  return (
    <>
      {drafts.length > 1 && (
        <Field label="Your versions">
          <select
            value={draft?.key}
            onChange={({ currentTarget }) => store.open(drafts.find(({ key }) => key === currentTarget.value)!)}
          >
            {/* Opening a version makes it the newest, so sorting by time would reorder the list under the arrow keys. */}
            {drafts
              .toSorted((a, b) => a.title.localeCompare(b.title) || a.key.localeCompare(b.key))
              .map((other) => (
                <option key={other.key} value={other.key}>
                  {describeDraft(other)}
                </option>
              ))}
          </select>
        </Field>
      )}
      {!isSaved && <p role="alert">{UNSAVED_WARNING} Copy your code before you leave.</p>}
    </>
  );
}

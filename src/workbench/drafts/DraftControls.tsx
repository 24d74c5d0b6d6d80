import { useRef, type ReactNode } from 'react';
import { count } from '#lib/words.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { Field } from '#ui/controls/fields.tsx';
import type { DraftSession, Notice, SessionState } from './session.ts';
import { StarterOffer } from './StarterOffer.tsx';
import type { Draft } from './store.ts';
import type { OpenDraft } from './use-draft.ts';

interface DraftPickerProps {
  readonly noun: 'draft' | 'version';
  readonly session: DraftSession<SessionState>;
  readonly state: SessionState;
}

/** Opens another draft, or deletes the open one. */
export function DraftPicker({ noun, session, state: { draft, drafts } }: DraftPickerProps): ReactNode {
  const isListed = drafts.some(({ key }) => key === draft?.key);
  return (
    <>
      <Field label={`Your ${noun}s`}>
        <select
          value={isListed ? draft!.key : ''}
          disabled={drafts.length === 0}
          onChange={(event) => session.openDraft(drafts.find(({ key }) => key === event.currentTarget.value)!)}
        >
          {!isListed && (
            <option value="" disabled>
              {drafts.length === 0 ? 'None yet' : `Choose a ${noun}`}
            </option>
          )}
          {drafts.map((other) => (
            <option key={other.key} value={other.key}>
              {describeDraft(other)}
            </option>
          ))}
        </select>
      </Field>
      <Button
        data-quiet
        aria-label={`Delete ${noun}`}
        disabled={!isListed}
        onClick={() => session.discardDraft(draft!)}
      >
        Delete
      </Button>
    </>
  );
}

interface DraftNoticeProps {
  readonly notice: Notice | undefined;
  /** Shown when there is no notice. */
  readonly children?: ReactNode;
}

/** Says what just happened to the code, and offers to undo it. */
export function DraftNotice({ notice, children }: DraftNoticeProps): ReactNode {
  const message = useRef<HTMLParagraphElement>(null);

  function undo(): void {
    notice?.undo?.();
    message.current?.focus();
  }

  return (
    <div className="draft-notice" data-problem={notice?.isProblem}>
      <p ref={message} role="status" tabIndex={-1}>
        {notice ? <b>{notice.text}</b> : children}
      </p>
      {notice?.undo && <Button onClick={undo}>Undo</Button>}
    </div>
  );
}

/** The draft controls for a single file. The picker stays after a deletion, so that its button keeps the focus. */
export function DraftStatus({ store, ...state }: OpenDraft): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const focusNotice = (): void => root.current?.querySelector<HTMLElement>('[role=status]')?.focus();
  return (
    <div ref={root} className="draft-status">
      <DraftNotice notice={state.notice} />
      {(state.drafts.length > 1 || state.notice?.undo) && (
        <div className="draft-versions">
          <DraftPicker noun="version" session={store} state={state} />
        </div>
      )}
      {state.starterChange && <StarterOffer store={store} {...state} onClose={focusNotice} />}
    </div>
  );
}

function describeDraft({ title, savedAt, spec }: Draft): string {
  const time = new Date(savedAt).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
  const lines = spec.files.reduce((sum, { source }) => sum + source.trimEnd().split('\n').length, 0);
  return `${title} · ${time} · ${count(lines, 'line')}`;
}

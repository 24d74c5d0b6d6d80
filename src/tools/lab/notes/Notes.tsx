import type { ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import type { RunError } from '#engine/runtime/index.ts';
import type { Note } from './note.ts';
import './notes.css';

export { findNotes } from './find-notes.ts';

interface Actions {
  readonly onSelectError: (error: RunError) => void;
  readonly onRunFor: (duration: number) => void;
}

/** What the lab noticed about a run. The element is there even with no notes, so that a script can wait for it. */
export function Notes({ notes, ...actions }: Actions & { readonly notes: readonly Note[] }): ReactNode {
  return (
    <div className="lab-notes" data-lab-notes>
      {notes.length > 0 && (
        <ul aria-label="Notes about this run">
          {notes.map((note, index) => (
            // oxlint-disable-next-line react/no-array-index-key -- a run's notes never change
            <NoteItem key={index} note={note} {...actions} />
          ))}
        </ul>
      )}
    </div>
  );
}

function NoteItem({ note, onSelectError, onRunFor }: Actions & { readonly note: Note }): ReactNode {
  const { level, kind, text, quote, place, lesson, reruns = [] } = note;
  const label = level === 'warning' ? 'Warning' : kind === 'limit' ? 'Limit of the lab' : 'Note';
  return (
    <li data-level={level} data-kind={kind}>
      <p>
        <b>{label}:</b> <Prose text={text} /> {quote && <samp>{quote}</samp>}
      </p>
      <div className="lab-note-actions">
        {reruns.map((rerun) => (
          <Button key={rerun.label} onClick={() => onRunFor(rerun.duration)}>
            {rerun.label}
          </Button>
        ))}
        {place && (
          <Button onClick={() => onSelectError({ at: 0, message: text, ...place })}>
            Go to {place.process}, line {place.line}
          </Button>
        )}
        {lesson && <a href={withBase(lesson.path)}>{lesson.title}</a>}
      </div>
    </li>
  );
}

import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Fault, RunError } from '#engine/runtime/index.ts';
import { formatDuration } from '#lib/time.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { FigureBoundary } from '#ui/figure/FigureBoundary.tsx';
import { list, quantity } from '#lib/words.ts';
import type { Note } from './notes/note.ts';
import { Console } from '#workbench/Console.tsx';
import type { Run } from '#workbench/sandbox/use-run.ts';

interface ResultsProps {
  readonly run: Run;
  /** Whether the program has been edited since it ran. */
  readonly isStale: boolean;
  readonly onAddFault: (fault: Fault) => void;
  readonly onSelectError: (error: RunError) => void;
  /** Sets the duration of a run, in ms, and runs the program again. */
  readonly onRunFor: (duration: number) => void;
}

/** The console, the notes and the timeline. The code of the last two is fetched during the first run. */
export function Results({ run, isStale, onAddFault, onSelectError, onRunFor }: ResultsProps): ReactNode {
  const status = useRef<HTMLParagraphElement>(null);
  const [timeline, setTimeline] = useState<typeof import('#workbench/timeline/RunView.tsx')>();
  const [notesCode, setNotesCode] = useState<typeof import('./notes/Notes.tsx')>();
  const { state, input, result } = run;
  const hasStarted = input !== undefined;
  useEffect(() => {
    if (!hasStarted) return;
    void fetchCode(status.current, () => import('./notes/Notes.tsx'), setNotesCode);
    void fetchCode(status.current, () => import('#workbench/timeline/RunView.tsx'), setTimeline);
  }, [hasStarted]);
  const notes = useMemo(
    () => (input && state !== 'running' ? notesCode?.findNotes(input, result) : undefined),
    [notesCode, state, input, result],
  );

  function addFault(fault: Fault): void {
    // The new run replaces the timeline, including the focused control.
    status.current?.focus();
    onAddFault(fault);
  }

  function runFor(duration: number): void {
    // The new run removes the note, including the focused button.
    status.current?.focus();
    onRunFor(duration);
  }

  return (
    <div className="lab-results">
      <p ref={status} role="status" tabIndex={-1}>
        {describeRun(run)} {notes && summariseNotes(notes)} {hasStarted && isStale && 'Run again to see your changes.'}
      </p>
      <Console lines={run.lines} errors={run.errors} onSelectError={onSelectError} />
      {notesCode && notes && <notesCode.Notes notes={notes} onSelectError={onSelectError} onRunFor={runFor} />}
      {timeline && input && result ? (
        // A program can forge a record that has the right shape but cannot be drawn.
        <FigureBoundary figure="lab-timeline" id="lab-timeline">
          <timeline.RunView
            spec={input}
            result={result}
            onAddFault={addFault}
            hasDueNote={notes?.some(({ kind }) => kind === 'due') ?? true}
          />
        </FigureBoundary>
      ) : (
        <div className="lab-placeholder">
          <svg viewBox="0 0 240 84" aria-hidden="true">
            <path d="M16 10h20m16 0h44M56 34h20m16 0h44m16 0h60M112 58h20m16 0h36" stroke="var(--due-fill)" />
            <path d="M2 10h12m24 0h12m48 0h12M42 34h12m24 0h12m48 0h12m64 0h12M98 58h12m24 0h12m40 0h12" />
            <path d="M1 84v-5h238v5M60 79v5m60-5v5m60-5v5" strokeWidth="1" />
          </svg>
          <p>When a run finishes, its jobs and workers appear here on a timeline.</p>
        </div>
      )}
    </div>
  );
}

function describeRun({ state, input, result }: Run): string {
  if (state === 'running') return 'Running…';
  if (state === 'error') return 'The run reported an error.';
  if (!result) return input ? 'Stopped.' : 'Press Run to start the clock.';
  const elapsed = `after ${formatDuration(Math.round(result.endedAt))} of virtual time`;
  const exits = result.processes.flatMap(({ name, exitCode }) =>
    exitCode ? `${name} exited with code ${exitCode}` : [],
  );
  return exits.length > 0 ? `Ended ${elapsed}, and ${list([...new Set(exits)])}.` : `Finished ${elapsed}.`;
}

/** The notes are not a live region, so the status line announces what matters in them. */
function summariseNotes(notes: readonly Note[]): string {
  const warnings = notes.filter(({ level }) => level === 'warning').length;
  const sentences = notes.flatMap(({ status }) => status ?? []);
  if (warnings > 0) sentences.push(`There ${warnings === 1 ? 'is' : 'are'} ${quantity(warnings, 'warning')} below.`);
  return sentences.join(' ');
}

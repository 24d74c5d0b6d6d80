import { useEffect, useRef, useState, type ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { FigureBoundary } from '#ui/figure/FigureBoundary.tsx';
import type { RunError } from '../runtime/run-result.ts';
import type { Fault } from '../runtime/run-spec.ts';
import { Console } from './Console.tsx';
import type { Run } from './use-run.ts';

interface ResultsProps {
  readonly run: Run;
  /** Whether the program has been edited since it ran. */
  readonly isStale: boolean;
  readonly onAddFault: (fault: Fault) => void;
  readonly onSelectError: (error: RunError) => void;
  /** Sets the duration of a run, in ms, and runs the program again. */
  readonly onRunFor: (duration: number) => void;
}

/** The console, and the timeline, whose code is fetched during the first run. */
export function Results({ run, isStale, onAddFault, onSelectError }: ResultsProps): ReactNode {
  const status = useRef<HTMLParagraphElement>(null);
  const [timeline, setTimeline] = useState<typeof import('./timeline/RunView.tsx')>();
  const hasStarted = run.input !== undefined;
  useEffect(() => {
    if (hasStarted) void fetchCode(status.current, () => import('./timeline/RunView.tsx'), setTimeline);
  }, [hasStarted]);

  function addFault(fault: Fault): void {
    // The new run replaces the timeline, including the focused control.
    status.current?.focus();
    onAddFault(fault);
  }

  return (
    <div className="lab-results">
      <p ref={status} role="status" tabIndex={-1}>
        {describeRun(run)} {hasStarted && isStale && 'Run again to see your changes.'}
      </p>
      <Console lines={run.lines} errors={run.errors} onSelectError={onSelectError} />
      {timeline && run.input && run.result ? (
        // A program can forge a record that has the right shape but cannot be drawn.
        <FigureBoundary figure="lab-timeline" id="lab-timeline">
          <timeline.RunView spec={run.input} result={run.result} onAddFault={addFault} />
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
  if (result) return `Finished after ${formatDuration(Math.round(result.endedAt))} of virtual time.`;
  return input ? 'Stopped.' : 'Press Run to start the clock.';
}

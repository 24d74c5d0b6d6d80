import { formatDuration } from '#lib/time.ts';
import { Button, Field, Toggle } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { useCallback, useMemo, useState, type ReactNode } from 'react';
import { jobLabel, type Fault, type JobRecord } from '#engine/runtime/index.ts';
import { formatClock, needsClock } from './clock.ts';
import { describeNextDue, phasesOf } from './due.ts';
import { describeEndings, type ShownRun } from './endings.ts';
import { FaultForm } from './FaultForm.tsx';
import { arrangeJobs } from './flows.ts';
import { sortByFocus, type Focus } from './focus.ts';
import { JobStory } from './JobStory.tsx';
import { Keys } from './Keys.tsx';
import { recordEnd, timeStep } from './layout.ts';
import { RunTable } from './RunTable.tsx';
import { MAX_JOB_ROWS, Timeline } from './Timeline.tsx';
import { usePaging } from './use-paging.tsx';
import { useViewport } from './use-viewport.ts';

interface RunViewProps extends ShownRun {
  /** Without it, faults are only drawn. */
  readonly onAddFault?: ((fault: Fault) => void) | undefined;
  /** Whether a note beside the timeline already says when the next job is due. */
  readonly hasDueNote?: boolean;
  /** Without it, the timeline opens on the whole run, with no job selected. */
  readonly focus?: Focus | undefined;
}

/** A finished run: its timeline or table, the keys at the playhead and an explanation of the selected job. */
export function RunView({ spec, result, isExample, onAddFault, hasDueNote, focus }: RunViewProps): ReactNode {
  const run = useMemo(() => ({ spec, result, isExample }), [spec, result, isExample]);
  const { jobs, writesEndAt, jobsEndAt } = result.record;
  const viewport = useViewport(run, focus);
  const { period, playhead } = viewport;
  const [isTable, setTable] = useState(false);
  const [chosen, setChosen] = useState(focus?.jobs[0]);
  const [query, setQuery] = useState('');
  const [target, setTarget] = useState<{ process: string; at?: number }>();

  const isLarge = jobs.length > MAX_JOB_ROWS;
  const nodes = useMemo(() => arrangeJobs(focus && isLarge ? sortByFocus(jobs, focus) : jobs), [jobs, focus, isLarge]);
  const end = recordEnd(result);
  const found = useMemo(
    () => (isLarge && query ? nodes.filter(({ job }) => matches(job, query, end)) : nodes),
    [nodes, isLarge, query, end],
  );
  const clock = useMemo(() => (needsClock(run) ? run.spec : undefined), [run]);
  const nextDue = useMemo(() => (hasDueNote ? undefined : describeNextDue(run)), [run, hasDueNote]);
  const page = usePaging(found, isLarge ? MAX_JOB_ROWS / 2 : MAX_JOB_ROWS, 'jobs');
  const summary = useMemo(() => describeEndings(run), [run]);
  const selected = chosen && jobs.includes(chosen) ? chosen : undefined;
  const toggle = useCallback((job: JobRecord) => setChosen((current) => (current === job ? undefined : job)), []);
  const step = timeStep(period, 100);

  return (
    <div className="run-view not-content" role="group" aria-label="Timeline">
      <div className="run-panel">
        <div className="run-toolbar">
          <b>{summary}</b>
          <div className="run-tools">
            <Button aria-label="Zoom out" disabled={isTable || !viewport.canZoomOut} onClick={() => viewport.zoom(0.5)}>
              −
            </Button>
            <Button aria-label="Zoom in" disabled={isTable || !viewport.canZoomIn} onClick={() => viewport.zoom(2)}>
              +
            </Button>
            <Button disabled={isTable} onClick={viewport.fit}>
              Fit
            </Button>
            <Toggle pressed={isTable} onChange={setTable}>
              Table
            </Toggle>
          </div>
        </div>
        {isTable ? (
          <RunTable run={run} nodes={found} clock={clock} selected={selected} onSelect={toggle} />
        ) : (
          <Timeline
            run={run}
            nodes={page.items}
            clock={clock}
            period={period}
            playhead={playhead}
            selected={selected}
            onPeriodChange={viewport.show}
            onPlayheadChange={viewport.seek}
            onSelect={toggle}
            onPressWorker={onAddFault && setTarget}
          />
        )}
        {isLarge && (
          <div className="run-toolbar">
            <Field label="Find jobs">
              <input
                type="search"
                placeholder="Name, id or state"
                value={query}
                onChange={(event) => setQuery(event.currentTarget.value)}
              />
            </Field>
            {found.length === 0 && <span>No jobs match.</span>}
            {!isTable && page.controls}
          </div>
        )}
        {(clock ?? nextDue) && (
          <p className="run-clock">
            The run starts on {formatClock(spec, 0)}
            {spec.timeZone !== 'UTC' && `, and clock times are in ${spec.timeZone}`}.{' '}
            {nextDue && <Prose text={nextDue} />}
          </p>
        )}
        {jobsEndAt !== undefined && (
          <p className="figure-note">The record is full, so jobs are only shown up to {formatDuration(jobsEndAt)}.</p>
        )}
        {writesEndAt !== undefined && (
          <p className="figure-note">
            The record is full, so keys and commands are only shown up to {formatDuration(writesEndAt)}.
          </p>
        )}
        <p aria-live="polite">
          {selected
            ? `The timing of ${jobLabel(selected)} is explained below.`
            : jobs.length > 0 && 'Select a job to see why it ran when it did.'}
          {onAddFault && !isTable && ' Select a process to add a fault.'}
        </p>
      </div>
      <div className="run-details">
        {selected && <JobStory key={selected.spans[0]!.order} run={run} job={selected} />}
        <Keys run={run} at={playhead} />
      </div>
      {target && onAddFault && (
        <FaultForm
          process={target.process}
          at={Math.min(target.at === undefined ? playhead : Math.round(target.at / step) * step, spec.duration)}
          spec={spec}
          onAdd={onAddFault}
          onClose={() => setTarget(undefined)}
        />
      )}
    </div>
  );
}

function matches(job: JobRecord, query: string, end: number): boolean {
  const looks = job.spans.flatMap((span) => phasesOf(span, end).map(({ look }) => look));
  const text = `${job.name} #${job.id} ${job.queue} ${looks.join(' ')}`;
  return text.toLowerCase().includes(query.trim().toLowerCase());
}

import { formatDuration } from '#lib/time.ts';
import { Handle, Label, Stage, useStage } from '#ui/drawing/index.ts';
import { group, max, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { useMemo, type ComponentProps, type CSSProperties, type ReactNode } from 'react';
import type { JobRecord } from '../../record/run-record.ts';
import { jobLabel, lookOf, LOOKS, type Look } from './format.ts';
import {
  isFinished,
  multiplesIn,
  PLAYHEAD_STEPS,
  processRows,
  timeStep,
  wholeRun,
  type Period,
  type Run,
} from './layout.ts';
import { CHARACTER_WIDTH, Outcome, type TimeScale } from './marks.tsx';
import { JobRow, processHeight, ROW, StateRow, WorkerRow } from './rows.tsx';
import { useZoom } from './use-zoom.ts';

/** A run with more jobs is summarised, and lists its jobs a page at a time. */
export const MAX_JOB_ROWS = 12;
const AXIS_HEIGHT = 24;
const PLAYHEAD_HEIGHT = 38;

interface TimelineProps {
  readonly run: Run;
  /** The jobs that get a row. */
  readonly jobs: readonly JobRecord[];
  readonly period: Period;
  readonly playhead: number;
  readonly selected: JobRecord | undefined;
  readonly onPeriodChange: (period: Period) => void;
  readonly onPlayheadChange: (at: number) => void;
  readonly onSelect: (job: JobRecord) => void;
  readonly onPressWorker: ComponentProps<typeof WorkerRow>['onPress'];
}

export function Timeline(props: TimelineProps): ReactNode {
  const { run, jobs, selected, onSelect, onPressWorker } = props;
  const { record, endedAt } = run.result;
  const workers = useMemo(() => processRows(run), [run]);
  const { looks, states } = useMemo(() => summarise(record.jobs), [record]);
  const jobsHeight = (states.length > 0 ? MAX_JOB_ROWS / 2 : jobs.length) * ROW.job;
  const height =
    states.length * ROW.counts + jobsHeight + sum(workers, (row) => processHeight(run, row) + ROW.gap) + 2 * ROW.gap;
  return (
    <>
      <Stage height={AXIS_HEIGHT + height + PLAYHEAD_HEIGHT} instant>
        {() => (
          <Plot {...props}>
            {(x) => (
              <>
                {states.map((state) => (
                  <StateRow key={state.look} x={x} {...state} />
                ))}
                <div style={{ height: jobsHeight + 2 * ROW.gap, paddingTop: ROW.gap }}>
                  {jobs.map((job) => (
                    <JobRow
                      key={job.spans[0]!.order}
                      x={x}
                      job={job}
                      end={record.jobsEndAt ?? endedAt}
                      isSelected={job === selected}
                      onSelect={onSelect}
                    />
                  ))}
                </div>
                {workers.map((row) => (
                  <WorkerRow key={row.name} x={x} run={run} row={row} onPress={onPressWorker} />
                ))}
              </>
            )}
          </Plot>
        )}
      </Stage>
      <div className="run-legend" aria-hidden="true">
        {looks.map((look) => (
          <span key={look}>
            {look === 'completed' ? (
              <Outcome look={look} />
            ) : (
              <span className="run-bar" data-look={look} data-tone={LOOKS[look].tone} />
            )}
            {LOOKS[look].label}
          </span>
        ))}
      </div>
    </>
  );
}

function summarise(jobs: readonly JobRecord[]): {
  looks: Look[];
  states: Omit<ComponentProps<typeof StateRow>, 'x'>[];
} {
  const all = jobs.flatMap((job) => job.spans);
  const used = new Set(all.map(lookOf));
  const byState = group(jobs.length > MAX_JOB_ROWS ? all : [], ({ state }): Look => state);
  const looks = Object.keys(LOOKS) as Look[];
  return {
    looks: looks.filter((look) => used.has(look)),
    states: looks.flatMap((look) => {
      // Finished jobs add up, even if they are removed.
      const spans = byState.get(look)?.map((span) => (isFinished(span) ? { from: span.from } : span));
      return spans ? { look, spans } : [];
    }),
  };
}

/** The axis, gestures and playhead around the rows. */
function Plot({
  run,
  period,
  playhead,
  onPeriodChange,
  onPlayheadChange,
  children,
}: TimelineProps & { readonly children: (x: TimeScale) => ReactNode }): ReactNode {
  const { width, height, isNarrow } = useStage();
  const longestName = useMemo(
    () =>
      max(
        [...run.result.record.jobs.map(jobLabel), ...run.spec.files.map(({ name }) => name)],
        (name) => name.length,
      ) ?? 0,
    [run],
  );
  const left = Math.round(Math.min(Math.max(longestName, 9) * CHARACTER_WIDTH + 22, width * (isNarrow ? 0.31 : 0.22)));
  const right = width - 24;
  const x = useMemo(() => scaleLinear(period, [left, right]).clamp(true), [period, left, right]);
  const [, end] = wholeRun(run.result);
  const surface = useZoom(period, end, left, right, onPeriodChange);
  const step = timeStep(period, PLAYHEAD_STEPS);
  const time = formatDuration(playhead);
  return (
    <>
      {ticks(period, right - left).map((at) => (
        <div key={at} aria-hidden="true">
          <span className="run-gridline" style={{ left: x(at), top: AXIS_HEIGHT - 2, bottom: PLAYHEAD_HEIGHT }} />
          <Label x={Math.min(x(at), width - formatDuration(at).length * 3.3)} y={0} anchor="middle">
            {formatDuration(at)}
          </Label>
        </div>
      ))}
      <div
        ref={surface}
        className="run-rows"
        style={{ paddingTop: AXIS_HEIGHT, '--names': `${left}px` } as CSSProperties}
      >
        {children(x)}
      </div>
      <Handle
        label="Playhead"
        text={time}
        value={playhead}
        min={0}
        max={Math.ceil(end / step) * step}
        step={step}
        scale={x.copy().clamp(false)}
        y={height - 30}
        lineTo={AXIS_HEIGHT}
        width={Math.max(time.length * CHARACTER_WIDTH + 40, 96)}
        onChange={(at) => onPlayheadChange(Math.min(at, end))}
      >
        {time}
      </Handle>
    </>
  );
}

/** As many round times as fit `width` px with their labels. */
function ticks(period: Period, width: number): number[] {
  const [from, to] = period;
  for (let count = Math.min(width / 45, 12); ; count -= 0.5) {
    const step = timeStep(period, count);
    const times = multiplesIn(period, step);
    const spacing = (step / (to - from)) * width;
    if (count <= 1 || times.every((at) => formatDuration(at).length * CHARACTER_WIDTH + 10 < spacing)) return times;
  }
}

import { formatDuration } from '#lib/time.ts';
import { Handle, Label, Stage, useStage } from '#ui/drawing/index.ts';
import { group, max, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { useMemo, type ComponentProps, type CSSProperties, type ReactNode } from 'react';
import { jobLabel, type JobRecord, type Run } from '#engine/runtime/index.ts';
import { formatClock, readClock, type ClockSettings } from './clock.ts';
import { FlowLinks } from './FlowLinks.tsx';
import { indentOf, type JobNode } from './flows.ts';
import { LOOKS, type Look } from './format.ts';
import { holdLabel, holdRows } from './holds.ts';
import { JobRow } from './JobRow.tsx';
import {
  isFinished,
  MAX_SLOTS,
  PLAYHEAD_STEPS,
  processRows,
  recordEnd,
  ROW,
  timeStep,
  wholeRun,
  type Period,
} from './layout.ts';
import { Legend } from './Legend.tsx';
import { CHARACTER_WIDTH, type TimeScale } from './marks.tsx';
import { HoldRow, processHeight, StateRow, WorkerRow } from './rows.tsx';
import { axisTicks, tickWidth } from './ticks.ts';
import { useZoom } from './use-zoom.ts';

/** A run with more jobs is summarised, and lists its jobs a page at a time. */
export const MAX_JOB_ROWS = 12;
/** The table lists the holds of any further queues. */
const MAX_HOLD_ROWS = 8;
const DATE_HEIGHT = 18;
const PLAYHEAD_HEIGHT = 38;

const axisHeight = (clock: ClockSettings | undefined): number => 24 + (clock ? DATE_HEIGHT : 0);

interface TimelineProps {
  readonly run: Run;
  /** The jobs that get a row. */
  readonly nodes: readonly JobNode[];
  /** Without it, times count from the start of the run. */
  readonly clock: ClockSettings | undefined;
  readonly period: Period;
  readonly playhead: number;
  readonly selected: JobRecord | undefined;
  readonly onPeriodChange: (period: Period) => void;
  readonly onPlayheadChange: (at: number) => void;
  readonly onSelect: (job: JobRecord) => void;
  readonly onPressWorker: ComponentProps<typeof WorkerRow>['onPress'];
}

export function Timeline(props: TimelineProps): ReactNode {
  const { run, nodes, clock, selected, onSelect, onPressWorker } = props;
  const { record } = run.result;
  const end = recordEnd(run.result);
  const allHolds = useMemo(() => holdRows(record), [record]);
  const holds = useMemo(
    () => allHolds.slice(0, MAX_HOLD_ROWS).map((row) => ({ holds: row, name: holdLabel(row[0]!, record) })),
    [allHolds, record],
  );
  const workers = useMemo(() => processRows(run), [run]);
  const states = useMemo(() => summarise(record.jobs), [record]);
  const jobsHeight = (states.length > 0 ? MAX_JOB_ROWS / 2 : nodes.length) * ROW.job;
  const height =
    states.length * ROW.counts +
    holds.length * ROW.job +
    jobsHeight +
    sum(workers, (row) => processHeight(run, row) + ROW.gap) +
    2 * ROW.gap;
  return (
    <>
      <Stage height={axisHeight(clock) + height + PLAYHEAD_HEIGHT} instant>
        {() => (
          <Plot {...props} holdNames={holds.map(({ name }) => name)}>
            {(x) => (
              <>
                {states.map((state) => (
                  <StateRow key={state.look} x={x} {...state} />
                ))}
                {holds.map((row) => (
                  <HoldRow key={`${row.name} ${row.holds[0]!.queue}`} x={x} {...row} end={run.result.endedAt} />
                ))}
                <div className="run-jobs" style={{ height: jobsHeight + ROW.gap, marginTop: ROW.gap }}>
                  <FlowLinks x={x} nodes={nodes} />
                  {nodes.map((node) => (
                    <JobRow
                      key={node.job.spans[0]!.order}
                      {...node}
                      x={x}
                      end={end}
                      clock={run.spec}
                      isSelected={node.job === selected}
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
      <Legend run={run} hasCharts={states.length > 0 || workers.some(({ slots }) => slots > MAX_SLOTS)} />
      {allHolds.length > holds.length && (
        <p className="figure-note">More queues were paused or rate-limited than fit here. The table lists them all.</p>
      )}
    </>
  );
}

function summarise(jobs: readonly JobRecord[]): Omit<ComponentProps<typeof StateRow>, 'x'>[] {
  const byState = group(jobs.length > MAX_JOB_ROWS ? jobs.flatMap((job) => job.spans) : [], ({ state }): Look => state);
  return (Object.keys(LOOKS) as Look[]).flatMap((look) => {
    // Finished jobs add up, even if they are removed.
    const spans = byState.get(look)?.map((span) => (isFinished(span) ? { from: span.from } : span));
    return spans ? { look, spans } : [];
  });
}

/** The axis, gestures and playhead around the rows. */
function Plot({
  run,
  nodes,
  clock,
  period,
  playhead,
  onPeriodChange,
  onPlayheadChange,
  holdNames,
  children,
}: TimelineProps & {
  readonly holdNames: readonly string[];
  readonly children: (x: TimeScale) => ReactNode;
}): ReactNode {
  const { width, height, isNarrow } = useStage();
  const longestName = useMemo(
    () =>
      max(
        [...run.result.record.jobs.map(jobLabel), ...run.spec.files.map(({ name }) => name)],
        (name) => name.length,
      ) ?? 0,
    [run],
  );
  const indent = indentOf(max(nodes, ({ depth }) => depth) ?? 0);
  const left = Math.round(
    Math.min(
      Math.max(longestName, 9, ...holdNames.map(({ length }) => length)) * CHARACTER_WIDTH + 22 + indent,
      width * (isNarrow ? 0.31 : 0.22),
    ),
  );
  const right = width - 24;
  const x = useMemo(() => scaleLinear(period, [left, right]).clamp(true), [period, left, right]);
  const [, end] = wholeRun(run.result);
  const surface = useZoom(period, end, left, right, onPeriodChange);
  const step = timeStep(period, PLAYHEAD_STEPS);
  const elapsed = formatDuration(playhead);
  const reading = clock && readClock(clock, playhead);
  const time = reading ? `${reading.date}, ${reading.time} ${reading.zone}` : elapsed;
  const top = axisHeight(clock);
  const ticks = useMemo(() => axisTicks(period, right - left, clock), [period, left, right, clock]);
  return (
    <>
      {ticks.map((tick) => {
        const middle = Math.min(x(tick.at), width - tickWidth(tick) * 0.44);
        return (
          <div key={tick.at} aria-hidden="true">
            <span className="run-gridline" style={{ left: x(tick.at), top: top - 2, bottom: PLAYHEAD_HEIGHT }} />
            {tick.date && (
              <Label x={middle} y={0} anchor="middle" strong>
                {tick.date}
              </Label>
            )}
            <Label x={middle} y={clock ? DATE_HEIGHT : 0} anchor="middle">
              {tick.label}
            </Label>
          </div>
        );
      })}
      <div ref={surface} className="run-rows" style={{ paddingTop: top, '--names': `${left}px` } as CSSProperties}>
        {children(x)}
      </div>
      <Handle
        label="Playhead"
        text={clock ? `${elapsed}, ${formatClock(clock, playhead)}` : elapsed}
        value={playhead}
        min={0}
        max={Math.ceil(end / step) * step}
        step={step}
        scale={x.copy().clamp(false)}
        y={height - 30}
        lineTo={top}
        width={Math.max(time.length * CHARACTER_WIDTH + 40, 96)}
        onChange={(at) => onPlayheadChange(Math.min(at, end))}
      >
        {time}
      </Handle>
    </>
  );
}

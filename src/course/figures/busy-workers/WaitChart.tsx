import { Label, Path, TimedPath, useStage } from '#ui/drawing/index.ts';
import { range, sort } from 'd3-array';
import { memo, useMemo, type ReactNode } from 'react';
import { TALLEST, type Layout } from './layout.ts';
import { isUrgent, lineAt, listSpareTime, SPAN, type Run, type RunJob } from './run.ts';
import type { BusyWorkersState } from './scenario.ts';

const WAITS = [0, 15, 30];

/** Names a run by the setting in which it differs from another. */
function nameRun(run: Run, other: Run): string {
  if (run.workers !== other.workers) return `with ${run.workers} workers`;
  if (run.hasPriorities !== other.hasPriorities) return run.hasPriorities ? 'with priorities' : 'no priorities';
  return run.isRandom === other.isRandom ? 'previous run' : 'random arrivals';
}

/** A dot at each job's arrival, with a bar that grows for as long as it waits. The previous run is behind, in grey. */
export const WaitChart = memo(function WaitChart({
  run,
  previous,
  peak,
  layout,
}: BusyWorkersState & { readonly layout: Layout }): ReactNode {
  const { isNarrow } = useStage();
  const { x, y, bar, floor, band, margin } = layout;
  const spare = useMemo(() => listSpareTime(run), [run]);
  const [top, axis] = [y(TALLEST), y(0)];
  // Bars in two colours would be muddy in front of a third.
  const grey = previous?.isRandom && !run.hasPriorities ? previous : undefined;

  const bars = (jobs: readonly RunJob[], time = Infinity): string =>
    jobs
      .map(({ added, started }) => {
        const wait = Math.min(time, started) - added;
        return wait > 0
          ? `M${x(added).toFixed(1)},${axis}V${y(wait).toFixed(1)}${wait > TALLEST ? 'm-3 3l3-4l3 4' : ''}`
          : '';
      })
      .join('');
  const shade = (time: number): string =>
    spare
      .map(([from, to]) => (from < time ? `M${x(from)},${top}H${x(Math.min(to, time))}V${axis}H${x(from)}z` : ''))
      .join('');
  // The dots of a burst are stacked, so that none hides another.
  const arrivals = sort(run.jobs, ({ added }) => added);
  const dots = (isIncluded: (job: RunJob) => boolean): string =>
    arrivals
      .map((job, index) => {
        const row = arrivals
          .slice(Math.max(index - 2, 0), index)
          .filter(({ added }) => x(job.added) - x(added) < bar + 1).length;
        return isIncluded(job) ? `M${x(job.added).toFixed(1)},${axis + 7 + row * 5}h0` : '';
      })
      .join('');
  const [urgent, others] = [run.jobs.filter(isUrgent), run.jobs.filter((job) => !isUrgent(job))];

  return (
    <div className="wait-chart" aria-hidden="true">
      <div className="wait-chart-paper" style={{ top: floor + band }} />
      <p className="wait-chart-legend" style={{ top: floor + band + 5, insetInline: margin }}>
        <span data-key-for="arrival">a job arrives</span>
        <span data-key-for="wait">its wait</span>
        {run.hasPriorities && <span data-key-for="urgent">urgent</span>}
        {grey && <span data-key-for="previous">{nameRun(grey, run)}</span>}
        <span data-key-for="spare">a worker is free</span>
      </p>
      <TimedPath d={shade} tone="success" fill="tint" weight={0} />
      <Path d={WAITS.map((wait) => `M${x(0)},${y(wait)}H${x(SPAN)}`).join('')} weight={0.4} instant />
      {WAITS.map((wait) => (
        <Label key={wait} x={x(0) - 6} y={y(wait) - 9} anchor="end">
          {wait} s
        </Label>
      ))}
      {range(0, SPAN + 1, 60).map((time) => (
        <Label key={time} x={x(time)} y={axis + 21} anchor="middle">
          {time / 60}
          {isNarrow && time === 0 ? '' : ' min'}
        </Label>
      ))}
      {grey && (
        <div className="wait-chart-previous">
          <Path d={bars(grey.jobs)} weight={bar + 2} instant />
        </div>
      )}
      <TimedPath d={(time) => bars(others, time)} tone="lost" weight={bar} />
      <TimedPath d={(time) => bars(urgent, time)} tone="priority" weight={bar + 1} />
      <Path d={dots((job) => !isUrgent(job))} tone="ink" weight={bar + 1} instant />
      <Path d={dots(isUrgent)} tone="priority" weight={bar + 1} instant />
      {peak === undefined ? (
        <TimedPath d={(time) => `M${x(time)},${top}V${axis + 19}`} tone="ink" weight={1.5} />
      ) : (
        lineAt(run, peak).length > 0 && (
          <>
            <Path d={`M${x(peak)},${top}V${axis}`} tone="ink" weight={1} dashed instant />
            <Label
              x={x(peak) + (peak < SPAN * 0.65 ? 5 : -5)}
              y={top - 3}
              anchor={peak < SPAN * 0.65 ? 'start' : 'end'}
              tone="ink"
            >
              longest line
            </Label>
          </>
        )
      )}
    </div>
  );
});

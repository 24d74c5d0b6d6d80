import { MAIL } from '#engine/queue/index.ts';
import { Verdict, type Outcome } from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { max, range } from 'd3-array';
import { useMemo, type ReactNode } from 'react';
import './busy-workers.css';
import { layOut } from './layout.ts';
import { Queue } from './Queue.tsx';
import {
  DURATION,
  formatWait,
  isInList,
  isUrgent,
  JOBS,
  lineAt,
  meanWait,
  runningAt,
  SPAN,
  waitOf,
  type Run,
  type RunJob,
} from './run.ts';
import type { BusyWorkersActions, BusyWorkersState } from './scenario.ts';
import { WaitChart } from './WaitChart.tsx';

const ARRIVALS_PER_MINUTE = (JOBS * 60) / SPAN;
/** An average wait up to this many seconds is drawn as a success. */
const SHORT_WAIT = 3;

function judge({ jobs, hasPriorities }: Run): Outcome {
  const average = meanWait(jobs);
  if (average === 0) return { text: 'Nobody waits', tone: 'success' };
  if (hasPriorities) {
    const [urgent, others] = [jobs.filter(isUrgent), jobs.filter((job) => !isUrgent(job))]
      .map(meanWait)
      .map(formatWait);
    return { text: `Urgent: ${urgent}`, caption: `others: ${others}`, tone: 'priority' };
  }
  return {
    text: `${formatWait(average)} wait`,
    caption: `on average, up to ${formatWait(max(jobs, waitOf)!)}`,
    tone: average > SHORT_WAIT ? 'lost' : 'success',
  };
}

/**
 * Jobs walk in, queue and hop on to a free worker, while a bar in the chart grows for as long as each one waits. A burst
 * forms a line in seconds, and the line lasts until the workers have had enough spare time to clear it.
 */
export function Drawing({
  frame: { state },
  time,
  width,
  height,
  isNarrow,
}: DrawingProps<BusyWorkersState, BusyWorkersActions>): ReactNode {
  const { run, peak } = state;
  const layout = useMemo(() => layOut({ width, height, isNarrow }), [width, height, isNarrow]);
  const { margin } = layout;
  const capacity = (run.workers * 60) / DURATION;
  const line = lineAt(run, peak ?? time);
  // Redis lists a list's newest job first.
  const members: readonly (string | RunJob)[] = isInList(run) ? line.map(({ member }) => member).toReversed() : line;
  return (
    <>
      <Label x={margin} y={isNarrow ? 6 : 10} tone="ink">
        <b>{ARRIVALS_PER_MINUTE} jobs</b> arrive each minute
        {run.isRandom && ', on average'}.<br />
        {run.workers} workers can finish <b>{capacity}</b>: they’re {Math.round((100 * ARRIVALS_PER_MINUTE) / capacity)}
        % busy.
        <span className="capacity-meter">
          {range(capacity).map((index) => (
            <i key={index} data-spare={index >= ARRIVALS_PER_MINUTE || undefined} />
          ))}
          <b data-tone="success">{capacity - ARRIVALS_PER_MINUTE} spare</b>
        </span>
      </Label>
      <Queue run={run} peak={peak} layout={layout} />
      <WaitChart {...state} layout={layout} />
      {peak !== undefined && (
        <Verdict {...judge(run)} x={width - margin} y={isNarrow ? 74 : width < 640 ? 72 : 10} anchor="end" />
      )}
      {/* A pause can fall between two moments, so these come from the run rather than the frame's keys. */}
      <KeyList
        name={isInList(run) ? MAIL.wait : MAIL.prioritized}
        label={peak === undefined ? 'Waiting jobs' : 'The longest line'}
        members={members}
        marks={(_, index) => ({ head: index === (isInList(run) ? line.length - 1 : 0) })}
        describe={(_, index) => (isUrgent(line[index]!) ? 'urgent' : undefined)}
      />
      <KeyList
        name="claimed"
        label="Running jobs"
        members={runningAt(run, peak ?? time).map(({ member }) => member)}
        marks={() => ({ claimed: true })}
      />
    </>
  );
}

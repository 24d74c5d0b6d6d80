import { Dot, Job, Label, Line, Timed, TimedPath, type JobState } from '#ui/drawing/index.ts';
import { least, pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { NOTICEABLE } from './play-minute.ts';
import { assignRows } from './rows.ts';
import { ENDS, type PlannedJob, type Run } from './workers.ts';

/** The gap keeps a card clear of the dot at its due time. */
export const CARD = { width: 74, gap: 6 };
const ROWS = 4;

interface TimelineProps {
  readonly run: Run;
  readonly jobs: readonly PlannedJob[];
  readonly x: (ms: number) => number;
  readonly top: number;
  readonly height: number;
  /** The time of the current frame. */
  readonly time: number;
}

/** A job that runs after the minute is drawn at its end, under a note of the real time. */
const ranAt = (run: Run, { id, due }: PlannedJob): number => Math.min(due + run.lateness[id]!, ENDS);

export function stateAt(time: number, run: Run, job: PlannedJob): JobState {
  const ran = ranAt(run, job);
  if (time < ran) return time < job.due ? 'waiting' : 'due';
  return time - ran < NOTICEABLE ? 'running' : 'finished';
}

/** An arc over a sleep from `start` to `end`, as far as `reached`. All in px. */
function hop(start: number, end: number, reached: number, y: number, rise: number): string {
  const radius = (end - start) / 2;
  const stop = Math.min(end, reached);
  const lift = rise * Math.sqrt(Math.max(1 - ((stop - start) / radius - 1) ** 2, 0));
  return start < reached ? `M${start},${y}A${radius},${rise} 0 0 1 ${stop},${y - lift}` : '';
}

/** A worker hops from check to check. An overdue job slides along, leaving a red trail, until a check finds it. */
export function Timeline({ run, jobs, x, top, height, time }: TimelineProps): ReactNode {
  const pitch = (height - 4) / (ROWS + 1);
  const baseline = top + pitch - 2;
  // Thousands of checks can share a few hundred pixels, so each position is drawn once.
  const positions = (times: readonly number[]): number[] => [
    ...new Set(times.map((at) => Math.round(2 * x(at)) / 2).toSorted((a, b) => a - b)),
  ];
  const checks = positions(run.checks.filter((at) => at <= ENDS));
  const sleeps = pairs(positions([...run.checks, ...run.wakes.map(({ at }) => at)]));
  const rows = assignRows(
    jobs.map((job) => [x(job.due) - 2, x(ranAt(run, job)) + CARD.gap + CARD.width]),
    ROWS,
  );
  const hidden = rows.filter((row) => row === undefined).length;
  const lastRun = Math.max(...jobs.map(({ id, due }) => due + run.lateness[id]!));
  const first = least(jobs, ({ due }) => due);
  return (
    <>
      <Line from={{ x: x(OPENS), y: baseline }} to={{ x: x(ENDS), y: baseline }} weight={1} instant />
      <TimedPath d={(now) => sleeps.map(([start, end]) => hop(start, end, x(now), baseline, pitch - 7)).join('')} />
      {jobs.map((job, index) => {
        if (rows[index] === undefined) return null;
        // Later jobs are nearer the top, so that the line from a check never passes behind an earlier card.
        const y = baseline + 6 + pitch * (ROWS - 1 - rows[index]);
        const middle = y + pitch / 2 - 1;
        const ran = ranAt(run, job);
        const left = (now: number): number => x(Math.min(Math.max(now, job.due), ran));
        return (
          <Fragment key={job.id}>
            <TimedPath
              d={(now) => (now < ran ? '' : `M${x(ran)},${baseline}V${middle}h${CARD.gap}`)}
              tone="ink"
              weight={1}
            />
            <TimedPath
              d={(now) => `M${x(job.due)},${middle - 5}H${left(now)}v10H${x(job.due)}z`}
              tone="lost"
              fill="solid"
              weight={0}
            />
            <Timed at={(now) => ({ x: left(now) + CARD.gap, y })}>
              <Job name={job.id} state={stateAt(time, run, job)} x={0} y={0} width={CARD.width} height={pitch - 2} />
            </Timed>
            <Dot x={x(job.due)} y={middle} tone="due" instant />
            {job === first && x(job.due) > 40 && (
              <Label x={x(job.due) - 10} y={middle - 9} anchor="end" tone="due" strong>
                due
              </Label>
            )}
          </Fragment>
        );
      })}
      <TimedPath
        d={(now) => checks.map((at) => (at <= x(now) + 0.25 ? `M${at},${baseline}h0` : '')).join('')}
        tone="ink"
        weight={Math.min(Math.max((x(ENDS) - x(OPENS)) / checks.length - 1.5, 3), 8)}
      />
      {(hidden > 0 || lastRun > ENDS) && (
        <Label x={x(ENDS) + 8} y={baseline - 16}>
          {hidden > 0 ? `+${hidden} more` : `at ${Math.round((lastRun - OPENS) / 1000)} s ↓`}
        </Label>
      )}
    </>
  );
}

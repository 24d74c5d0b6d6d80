import { formatDuration } from '#lib/time.ts';
import { drop, Job, JOB_SIZE, labelSize, stateOnceTaken, textWidth, toPath } from '#ui/drawing/cast/index.ts';
import { Label, Path, TimedPath, TimedText } from '#ui/drawing/index.ts';
import { spread } from '#ui/drawing/scenes/timeline/parts.ts';
import { groups, mean } from 'd3-array';
import type { ReactNode } from 'react';
import { TINY_BELOW, type Lane } from './layout.ts';
import { ENDS, type PlannedJob, type Run } from './workers.ts';

/** The height of a red tail, in px. */
const TAIL = 7;

/** How long a job has been overdue by `now`, in ms. The end of the minute counts any wait that is still to come. */
export const latenessBy = (now: number, { lateness }: Run, { id, due }: PlannedJob): number =>
  now >= ENDS ? lateness[id]! : Math.max(Math.min(Math.floor(now - due), lateness[id]!), 0);

interface JobsProps {
  readonly jobs: readonly PlannedJob[];
  readonly run: Run;
  readonly time: number;
  readonly lane: Lane;
}

/** One worker's jobs, each tied to its due time. If their labels do not all fit, only the newest keeps its own. */
export function Jobs({ jobs, run, time, lane }: JobsProps): ReactNode {
  const { x, axis, ground, width, jobScale, labelWidth, isNarrow } = lane;
  const byDue = jobs.toSorted((a, b) => a.due - b.due);
  const bodies = byDue.map(({ due }) => ({ x: x(due), width: JOB_SIZE.width * jobScale + 1 }));
  const feet = spread(bodies, 0, width, Infinity)?.map((nudge, index) => ({ x: bodies[index]!.x + nudge })) ?? bodies;

  // Jobs that are due together are equally late, so they share a label.
  const ties = groups(byDue, ({ due }) => due).map(([, tied]) => tied);
  function placeLabels(sets: readonly PlannedJob[][]): { job: PlannedJob; names: string; x: number }[] | undefined {
    const spans = sets.map((tied) => {
      const names = tied.map(({ id }) => id).join(', ');
      const middle = mean(tied, (job) => feet[byDue.indexOf(job)]!.x)!;
      return {
        job: tied[0]!,
        names,
        x: middle,
        width: Math.max(labelWidth, textWidth(names, labelSize(isNarrow)) + 6),
      };
    });
    return spread(spans, 0, width, labelWidth / 2)?.map((nudge, index) => ({
      ...spans[index]!,
      x: spans[index]!.x + nudge,
    }));
  }
  const labels = placeLabels(ties) ?? placeLabels([jobs.slice(-1)]);

  const poles = byDue.map(
    ({ due }, index) => `${toPath(drop({ x: feet[index]!.x, y: ground }, { x: x(due), y: axis - TAIL }))}V${axis}`,
  );
  const tail = (job: PlannedJob, now: number): string =>
    `M${x(job.due)},${axis}v${-TAIL}H${Math.min(x(job.due + latenessBy(now, run, job)), width)}v${TAIL}z`;
  function describe(job: PlannedJob, now: number): string {
    if (time < job.due) return `due in ${Math.max(Math.ceil((job.due - now) / 1000), 0)} s`;
    const late = formatDuration(latenessBy(now, run, job), 'rough');
    return run.lateness[job.id] === 0 ? 'on time' : width < TINY_BELOW ? `+${late}` : `${late} late`;
  }
  return (
    <>
      <TimedPath d={(now) => jobs.map((job) => tail(job, now)).join('')} tone="lost" fill="solid" weight={0} />
      <Path d={`M0,${axis}H${width}${poles.join('')}`} instant />
      {labels?.map(({ job, names, ...label }) => (
        <Label
          key={job.id}
          x={label.x}
          y={ground - JOB_SIZE.height * jobScale - 37}
          anchor="middle"
          tone={time < job.due ? 'muted' : run.lateness[job.id] ? 'lost' : 'success'}
        >
          <b data-tone="ink">{names}</b>
          <br />
          <TimedText text={(now) => describe(job, now)} />
        </Label>
      ))}
      {byDue.map(({ id, due }, index) => (
        <Job
          key={id}
          name={id}
          label=""
          x={feet[index]!.x}
          y={ground}
          scale={jobScale}
          state={time < due ? 'waiting' : stateOnceTaken(run.lateness[id]!)}
        />
      ))}
    </>
  );
}

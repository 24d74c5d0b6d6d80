import { count } from '#lib/words.ts';
import { Ground, Worker, WORKER_SIZE, type JobState } from '#ui/drawing/cast/index.ts';
import { JobBody } from '#ui/drawing/cast/JobBody.tsx';
import { Label, TimedText, useStage, type Point } from '#ui/drawing/index.ts';
import { usePlayhead } from '#ui/drawing/playhead.tsx';
import { placement } from '#ui/drawing/stage-context.ts';
import { range, sum } from 'd3-array';
import type { CSSProperties, ReactNode } from 'react';
import { useLive } from '../shared/drawings/use-live.ts';
import type { Layout } from './layout.ts';
import { DURATION, isUrgent, lineAt, runningAt, type Run, type RunJob } from './run.ts';

interface QueueProps {
  readonly run: Run;
  readonly layout: Layout;
  /** A time to show instead of the playhead's. */
  readonly peak: number | undefined;
}

/** How long a job takes to walk in, hop on to a worker or leave, in the run's own seconds. */
const MOVE = 3;
/** The waits at which a job's face changes, in seconds. */
const PATIENCE = { kept: 5, late: 15 };

/** How far a move that began at `start` has got, from 0 to 1. A move of no `length` is a cut. */
function progress(time: number, start: number, length: number): number {
  const share = length === 0 ? Number(time >= start) : Math.min(Math.max((time - start) / length, 0), 1);
  return share * share * (3 - 2 * share);
}

/** Where a job is at a time. Its place counts the jobs ahead of it, each by how far it has come in or gone out. */
function poseAt(time: number, job: RunJob, { run, layout }: QueueProps, move: number): Point & { opacity: number } {
  const { floor, lineX, workerX, room } = layout;
  const queuedAt = Math.min(time, job.started);
  const rank = sum(run.jobs, (other) =>
    other.score < job.score ? progress(queuedAt, other.added, move) - progress(queuedAt, other.started, move) : 0,
  );
  const [entered, taken] = [progress(time, job.added, move), progress(time, job.started, move)];
  const gone = progress(time, job.started + DURATION, move * 0.7);
  // An urgent job drops into the gap that opens for it. The others walk in at the back.
  const from = isUrgent(job)
    ? { x: lineX(rank), y: floor - (1 - entered) * 44 * layout.job }
    : { x: lineX(rank + 1 - entered), y: floor };
  const lift = WORKER_SIZE.height * layout.worker * Math.sin((taken * Math.PI) / 2);
  return {
    x: from.x + (workerX(job.worker) - from.x) * taken ** 2,
    y: from.y - lift - gone * 26 * layout.job,
    opacity: Math.min(entered * 2, 1 - gone, Math.max(room - rank, 0)),
  };
}

function stateAt(time: number, { added, started }: RunJob): JobState {
  if (time >= started) return time >= started + DURATION ? 'finished' : 'ready';
  return time - added > PATIENCE.late ? 'late' : time - added > PATIENCE.kept ? 'kept' : 'waiting';
}

function QueuedJob({ job, move, ...props }: QueueProps & { readonly job: RunJob; readonly move: number }): ReactNode {
  const stage = useStage();
  function styleAt(time: number): CSSProperties {
    const { opacity, ...point } = poseAt(props.peak ?? time, job, props, move);
    return { ...placement(point, stage), opacity, visibility: opacity > 0 ? 'visible' : 'hidden' };
  }
  const [element, time] = usePlayhead<HTMLDivElement>(({ style }, now) => Object.assign(style, styleAt(now)));
  const state = useLive((now) => stateAt(props.peak ?? now, job));
  return (
    <div ref={element} className="sprite" style={styleAt(time)}>
      <span className="queued-job" data-job={job.member} style={{ '--scale': props.layout.job } as CSSProperties}>
        <JobBody state={state} />
        {isUrgent(job) && <i className="urgent-mark" />}
      </span>
    </div>
  );
}

function QueueWorker({ index, run, layout, peak }: QueueProps & { readonly index: number }): ReactNode {
  const mood = useLive((time) =>
    runningAt(run, peak ?? time).some(({ worker }) => worker === index) ? 'busy' : 'awake',
  );
  return <Worker x={layout.workerX(index)} y={layout.floor} scale={layout.worker} mood={mood} />;
}

/** The workers and the line, which follow the playhead. Only the jobs that are on the stage are rendered. */
export function Queue(props: QueueProps): ReactNode {
  const { run, layout, peak } = props;
  const { isStill, isNarrow } = useStage();
  const move = isStill || peak !== undefined ? 0 : MOVE;
  const isOnStage = (time: number, { added, started }: RunJob): boolean =>
    added <= time && time < started + DURATION + move;
  const onStage = useLive((time) => run.jobs.map((job) => Number(isOnStage(peak ?? time, job))).join(''));

  function describeLine(time: number): string {
    const { length } = lineAt(run, peak ?? time);
    const hidden = length > layout.room ? ` (${layout.room} shown)` : '';
    if (peak === undefined) return `${length} waiting${hidden}`;
    return length > 0
      ? `${hidden && isNarrow ? 'longest' : 'longest line'}: ${hidden ? length : count(length, 'job')}${hidden}`
      : 'no line';
  }
  return (
    <div aria-hidden="true">
      <Ground y={layout.floor} />
      {range(run.workers).map((index) => (
        <QueueWorker key={index} index={index} {...props} />
      ))}
      {run.jobs.map(
        (job, index) => onStage[index] === '1' && <QueuedJob key={job.member} job={job} move={move} {...props} />,
      )}
      <Label x={layout.workerX(-0.5)} y={layout.floor + 4} anchor="end">
        one {DURATION} s job each
      </Label>
      <Label x={layout.lineX(-0.4)} y={layout.floor + 4} tone="ink" strong>
        <TimedText text={describeLine} />
      </Label>
    </div>
  );
}

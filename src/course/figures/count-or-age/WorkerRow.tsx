import { Crowd, CROWD_ASPECT, Job, Nameplate, Tray, Worker } from '#ui/drawing/cast/index.ts';
import { Label, TimedText, useStage, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { SPAN_HEIGHT, WorkerSpan } from '../shared/drawings/WorkerSpan.tsx';
import { ageAt, waitingAt, type MonitorState } from './metrics.ts';
import { TIMES } from './simulation.ts';

const WIDE = { workerScale: 1, jobScale: 0.9, crowdSize: 21, crowdRows: 3 };
const NARROW = { workerScale: 0.66, jobScale: 0.5, crowdSize: 11, crowdRows: 5 };

interface WorkerRowProps {
  readonly state: MonitorState;
  readonly x: (second: number) => number;
  readonly y: number;
}

/** The worker's health over time, under the burst at its peak and each job that arrives after the worker has died. */
export function WorkerRow({ state: { run, settings }, x, y }: WorkerRowProps): ReactNode {
  const { workerScale, jobScale, crowdSize, crowdRows } = useStage().isNarrow ? NARROW : WIDE;
  const { isKilled, now } = settings;
  const death = isKilled ? TIMES.kill : TIMES.end;
  const isDead = isKilled && now >= death;
  const waiting = waitingAt(run, now);
  const burst = waitingAt(run, Math.min(now, TIMES.peak));
  const taken = burst.filter((job) => !waiting.includes(job)).length;
  const size = Math.min(crowdSize, (x(TIMES.kill) - x(0)) / (burst.length / crowdRows + 2));
  const points = burst.map((_, index): Point => ({
    x: x(0) + (Math.floor(index / crowdRows) + 1) * size,
    y: y - (index % crowdRows) * size * CROWD_ASPECT,
  }));
  return (
    <>
      <Worker
        x={x(0) / 2}
        y={y}
        scale={workerScale}
        mood={isDead ? 'crashed' : waiting.length > 0 ? 'busy' : 'awake'}
      />
      <Nameplate x={x(0) / 2} y={y} name="Worker" />
      <Tray x={x(0)} y={y} width={x(TIMES.end) - x(0)} height={SPAN_HEIGHT} />
      {now >= TIMES.burst && now < TIMES.calm && (
        <Label x={x(TIMES.kill)} y={y - 2 * SPAN_HEIGHT} tone="ink">
          <b>a burst</b>, with a<br />
          healthy worker
        </Label>
      )}
      <WorkerSpan x={x} y={y} kind="well" from={0} to={death} labels={['healthy, burst cleared', 'healthy']} />
      <WorkerSpan x={x} y={y} kind="down" from={death} to={TIMES.end} labels={['dead, in a quiet period', 'dead']} />
      <Crowd points={points.slice(0, taken)} state="finished" size={size} />
      <Crowd points={points.slice(taken)} state="waiting" size={size} />
      {isDead &&
        waiting.map((job, index) => (
          <Job
            key={job[0]}
            name={job[0]}
            label=""
            x={x(job[1] / 1000)}
            y={y}
            scale={jobScale}
            state={ageAt(job, now) > settings.age ? 'late' : 'kept'}
            detail={index === 0 && <TimedText text={(time) => `${Math.max(ageAt(job, Math.floor(time)), 0)} s old`} />}
          />
        ))}
    </>
  );
}

import { Tray, Worker, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import type { ReactNode } from 'react';
import { SPAN_HEIGHT, WorkerSpan } from '../shared/drawings/WorkerSpan.tsx';
import type { MonitorState } from './metrics.ts';
import { TIMES } from './simulation.ts';

interface WorkerRowProps {
  readonly state: MonitorState;
  readonly x: (second: number) => number;
  readonly y: number;
}

/** The worker, and its health over time. */
export function WorkerRow({ state: { settings }, x, y }: WorkerRowProps): ReactNode {
  const { isKilled, now } = settings;
  const death = isKilled ? TIMES.kill : TIMES.end;
  const feet = y + SPAN_HEIGHT;
  return (
    <>
      <Worker
        x={x(0) / 2}
        y={feet}
        scale={(feet - 5) / WORKER_SIZE.height}
        mood={isKilled && now >= death ? 'crashed' : 'awake'}
      />
      <Tray x={x(0)} y={y} width={x(TIMES.end) - x(0)} height={SPAN_HEIGHT} />
      <WorkerSpan x={x} y={y} kind="well" from={0} to={death} labels={['healthy, with a burst', 'healthy']} />
      <WorkerSpan x={x} y={y} kind="down" from={death} to={TIMES.end} labels={['dead, in a quiet period', 'dead']} />
    </>
  );
}

import { Job, Slot, useStage, Worker, type Rect, type JobProps } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface WorkerTrayProps {
  /** Oldest first. Only the latest are drawn if they do not all fit. */
  readonly jobs: readonly Pick<JobProps, 'name' | 'detail' | 'tone'>[];
  readonly status?: string;
}

export const TRAY_HEIGHT = 60;
const LEFT = 98;

/** A worker across the top of the stage, holding the jobs it has taken. */
export function WorkerTray({ jobs, status = `${jobs.length} taken` }: WorkerTrayProps): ReactNode {
  const { width, isNarrow } = useStage();
  const pitch = isNarrow ? 86 : 96;
  const capacity = Math.floor((width - LEFT) / pitch);
  const slot = (index: number): Rect => ({ x: LEFT + index * pitch, y: 8, width: pitch - 6, height: 44 });
  return (
    <>
      <Worker x={0} y={0} width={width} height={TRAY_HEIGHT} status={status} />
      {jobs.length < capacity && <Slot {...slot(jobs.length)} />}
      {jobs.slice(-capacity).map((job, index) => (
        <Job key={job.name} id={job.name} {...job} {...slot(index)} />
      ))}
    </>
  );
}

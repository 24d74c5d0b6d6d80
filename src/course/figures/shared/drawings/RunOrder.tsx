import { anchor, grid, Job, Label, Worker, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface RunOrderProps extends Rect {
  /** The jobs that the worker has taken, oldest first. The last one is running. */
  readonly jobs: readonly string[];
  readonly status: string;
}

/** Room for the worker's face and status, and the narrowest card with its gap, in px. */
const WORKER_WIDTH = 156;
const MIN_PITCH = 94;

/** A worker and the jobs that it has taken, in order. It needs 62 px of height. */
export function RunOrder({ jobs, status, ...box }: RunOrderProps): ReactNode {
  const width = box.width - WORKER_WIDTH - 5;
  const columns = Math.floor(width / MIN_PITCH);
  const rows = columns < 3 && jobs.length > columns ? 2 : 1;
  const margin = rows > 1 ? 4 : 12;
  const tray = { x: box.x + WORKER_WIDTH, y: box.y + margin, width, height: box.height - 2 * margin };
  const cell = grid(tray, { columns, rows, gap: 4 });
  // When they do not all fit, the first cell counts the rest.
  const skipped = Math.max(jobs.length - columns * rows, 0);
  const counter = anchor(cell(0), 'centre');
  return (
    <>
      <Worker {...box} status={status} />
      {skipped > 0 && (
        <Label x={counter.x} y={counter.y - 9} anchor="middle">
          +{skipped + 1} earlier
        </Label>
      )}
      {jobs.map(
        (name, index) =>
          (skipped === 0 || index > skipped) && (
            <Job
              key={name}
              id={name}
              name={name}
              state={index === jobs.length - 1 ? 'running' : 'finished'}
              {...cell(index - skipped)}
            />
          ),
      )}
    </>
  );
}

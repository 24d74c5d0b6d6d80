import { Crowd } from '#ui/drawing/cast/index.ts';
import { anchor, grid, inset, Label, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';
import type { Layout } from './layout.ts';
import { JOBS_OF, type Reading } from './scenario.ts';

interface CrowdsProps {
  /** In run order. */
  readonly jobs: readonly Job[];
  readonly reading: Reading;
  readonly layout: Layout;
}

const SAMPLE = 50;
const isUrgent = ({ tier }: Job): boolean => tier === 1;

/** Up to 200 jobs in reading order. Those with priority 1 are coloured and larger. */
export function Crowds({ jobs, reading, layout: { rows, floor, worker } }: CrowdsProps): ReactNode {
  const cell = grid(inset(rows(reading), 4, 0), { columns: 10, rows: 20, gap: 0 });
  const size = Math.min(cell(0).width, cell(0).height);
  const pointAt = (rank: number): Point => anchor(cell(rank), 'bottom');
  const next = jobs.slice(0, SAMPLE);
  return (
    <>
      {[false, true].map((urgent) => (
        <Crowd
          key={`${urgent} ${jobs.length}`}
          points={JOBS_OF.crowd
            .filter((job) => isUrgent(job) === urgent && jobs.includes(job))
            .map((job) => pointAt(jobs.indexOf(job)))}
          state={urgent ? 'ready' : 'kept'}
          size={urgent ? size : size * 0.8}
          glides
        />
      ))}
      <Label x={worker.x} y={floor + 12} anchor="middle" tone="ink">
        <b>{next.filter(isUrgent).length}</b> of the next {next.length} have <b data-tone="due">priority 1</b>
      </Label>
    </>
  );
}

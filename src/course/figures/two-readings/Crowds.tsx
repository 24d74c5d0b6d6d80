import { Crowd } from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Point } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';
import { JOBS_OF } from './scenario.ts';

interface CrowdsProps {
  /** In run order. */
  readonly jobs: readonly Job[];
  readonly isByTime: boolean;
  readonly measures: PromotionMeasures;
}

const SAMPLE = 50;
const isUrgent = ({ tier }: Job): boolean => tier === 1;

/** Up to 200 jobs in columns, from left to right. Those with priority 1 are coloured and larger. */
export function Crowds({ jobs, isByTime, measures: { axis, underside, set } }: CrowdsProps): ReactNode {
  const { width, isNarrow } = useStage();
  const rows = isNarrow ? 8 : 6;
  const pitch = (set.set.slots * set.slot) / Math.ceil(JOBS_OF.crowd.length / rows);
  const size = Math.min(pitch, isNarrow ? 13 : 19) - 1;
  const pointAt = (rank: number): Point => ({
    x: set.set.x + (Math.floor(rank / rows) + 0.5) * pitch,
    y: (isByTime ? axis - 3 : set.floor - 1) - (rank % rows) * (size + 0.5),
  });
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
      <Label x={width / 2} y={(axis + underside) / 2 - 9} anchor="middle" tone="ink">
        <b>{next.filter(isUrgent).length}</b> of the next {next.length} have <b data-tone="due">priority 1</b>
      </Label>
    </>
  );
}

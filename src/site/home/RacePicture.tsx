import type { ReactNode } from 'react';
import { Hop, Job, Machine, Vignette, Worker } from '#ui/drawing/vignette/index.ts';

/** Redis hands the same job to two workers. */
export function RacePicture(): ReactNode {
  return (
    <Vignette scenery="timeline">
      <Machine x={128} scale={1} kind="redis" mood="awake" />
      {[-1, 1].map((side) => (
        <g key={side}>
          <Hop from={{ x: 128 + 12 * side, y: 52 }} to={{ x: 128 + 84 * side, y: 68 }} top={12} colour="var(--lost)" />
          <Job x={128 + 84 * side} state="late" />
          <Worker x={128 + 146 * side} scale={1} mood="busy" />
        </g>
      ))}
    </Vignette>
  );
}

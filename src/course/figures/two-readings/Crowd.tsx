import { Path, priorityTone, type Rect } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import { scalePoint } from 'd3-scale';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';

interface CrowdProps extends Rect {
  /** In run order. */
  readonly jobs: readonly Job[];
  readonly dotSize: number;
}

const COLUMNS = 10;
const ROWS = 20;

/** Up to 200 jobs as dots in reading order, with one path per priority. */
export function Crowd({ jobs, dotSize, x, y, width, height }: CrowdProps): ReactNode {
  const column = scalePoint(range(COLUMNS), [x, x + width]).round(true);
  const row = scalePoint(range(ROWS), [y, y + height]).round(true);
  const dot = (rank: number): string => `M${column(rank % COLUMNS)},${row(Math.floor(rank / COLUMNS))}h0`;
  return range(1, 5).map((priority) => (
    // A path can only morph into one with as many points.
    <Path
      key={`${priority} ${jobs.length}`}
      d={jobs.map(({ tier }, rank) => (tier === priority ? dot(rank) : '')).join('')}
      tone={priorityTone(priority)}
      weight={dotSize}
    />
  ));
}

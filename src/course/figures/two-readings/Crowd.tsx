import { anchor, grid, Path, Result, type Point, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';

/** In run order. */
type Jobs = { readonly jobs: readonly Job[] };

const SAMPLE = 50;
const isUrgent = ({ tier }: Job): boolean => tier === 1;

/** Up to 200 jobs as dots in reading order. The priority 1 jobs are coloured and larger. */
export function Crowd({ jobs, area, dotSize }: Jobs & { readonly area: Rect; readonly dotSize: number }): ReactNode {
  const cell = grid(area, { columns: 10, rows: 20, gap: 0 });
  const dots = jobs.map((_, rank) => anchor(cell(rank), 'centre')).map(({ x, y }) => `M${x.toFixed(0)},${y}h0`);
  return [false, true].map((urgent) => (
    // A path can only morph into one with as many points.
    <Path
      key={`${urgent} ${jobs.length}`}
      d={dots.filter((_, rank) => isUrgent(jobs[rank]!) === urgent).join('')}
      tone={urgent ? 'priority' : 'muted'}
      weight={urgent ? dotSize : dotSize * 0.6}
    />
  ));
}

/** How many of the next jobs are urgent. It doubles as the key to the dots. */
export function UrgentShare({ jobs, x, y }: Jobs & Point): ReactNode {
  const next = jobs.slice(0, SAMPLE);
  return (
    <Result x={x} y={y} anchor="middle" tone="priority" caption={`of the next ${next.length} are priority 1`} inline>
      {next.filter(isUrgent).length}
    </Result>
  );
}

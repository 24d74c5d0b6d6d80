import { Label, Path, TimedPath } from '#ui/drawing/index.ts';
import { greatest } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BUCKET, JOBS } from './plan.ts';
import { CAPACITY, type Traffic } from './service.ts';

export const CHART_HEIGHT = 54;
/** The load at the top of the chart. A taller bar ends in an arrowhead. */
const CEILING = 1.8 * CAPACITY;

interface LoadChartProps {
  readonly traffic: Traffic;
  /** In ms after the first failure. */
  readonly now: number;
  readonly x: ScaleLinear<number, number>;
  readonly y: number;
  readonly hasLegend?: boolean;
}

/** The load on a service so far, against its limit. */
export function LoadChart({ traffic: { loads }, now, x, y: top, hasLegend }: LoadChartProps): ReactNode {
  const y = scaleLinear([0, CEILING], [top + CHART_HEIGHT, top + 7]).clamp(true);
  const [left = 0, right = 0] = x.range();
  const past = loads.filter(({ at }) => at <= now);
  const peak = greatest(past, ({ jobs }) => jobs);
  const bars = (isServed: boolean) => (time: number) =>
    loads
      .filter((load) => load.isServed === isServed && load.at <= time)
      .map(({ at, jobs }) => `M${x(at)},${y(0) - 1}V${y(jobs)}${jobs > CEILING ? 'm-4,6l4,-6l4,6' : ''}`)
      .join('');
  return (
    <>
      <Path d={`M${left},${y(0)}H${right}`} weight={1} instant />
      <Path d={`M${left},${y(CAPACITY)}H${right}`} weight={1} dashed instant />
      <TimedPath d={bars(true)} tone="success" weight={1} />
      <TimedPath d={bars(false)} tone="lost" weight={2.5} />
      {hasLegend && (
        <Label x={right - 10} y={y(CAPACITY) + 4} anchor="end">
          limit: {CAPACITY} jobs per {BUCKET} ms
        </Label>
      )}
      {hasLegend && past.length === 0 && (
        <Label x={left} y={top + 8}>
          Load on the service
        </Label>
      )}
      {past
        .filter((load) => load === peak || load.jobs === JOBS)
        .map(({ at, jobs, isServed }) => (
          <Label
            key={at}
            x={isServed ? left : x(at) + (jobs === JOBS ? -7 : 12)}
            y={top + 8}
            anchor={jobs === JOBS ? 'end' : 'start'}
            tone={isServed ? 'success' : 'lost'}
            strong
          >
            {jobs < JOBS && 'peak: '}
            {jobs}
          </Label>
        ))}
    </>
  );
}

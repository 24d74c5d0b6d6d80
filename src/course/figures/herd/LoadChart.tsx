import { Axis, Label, Result, TimedPath, useStage } from '#ui/drawing/index.ts';
import { range, rollups, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { JOBS } from './plan.ts';
import { lastWave, type Load, type Traffic } from './service.ts';

const CHART_HEIGHT = 53;
const MARGIN = 48;
/** The time that one bar covers, in ms. Narrower bars would make a spread-out load too low to see. */
export const BAR_MS = 200;

interface LoadChartProps {
  readonly traffic: Traffic;
  /** In ms after the first failure. */
  readonly now: number;
  /** The base delay, in ms. */
  readonly delay: number;
  readonly y: number;
  readonly hasTimes?: boolean;
}

/** The jobs that have reached a service, over time. The full height is every job. */
export function LoadChart({ traffic: { loads, crashes }, now, delay, y, hasTimes }: LoadChartProps): ReactNode {
  const end = lastWave(delay);
  const x = scaleLinear([0, end + BAR_MS], [MARGIN, useStage().width - 4]);
  const base = y + 10 + CHART_HEIGHT;
  const level = scaleLinear([0, JOBS], [base, base - CHART_HEIGHT]);
  const barWidth = x(BAR_MS) - x(0) - 1;
  const bars = (isCounted: (load: Load) => boolean) => (time: number) =>
    rollups(
      loads.filter((load) => load.at <= time && isCounted(load)),
      (group) => sum(group, ({ jobs }) => jobs),
      ({ at }) => at - (at % BAR_MS),
    )
      .map(([at, jobs]) => `M${x(at)},${base}V${level(jobs)}h${barWidth}V${base}z`)
      .join('');
  const crashCount = crashes.filter((at) => at <= now).length;
  const tone = crashCount > 0 ? 'lost' : now >= loads.at(-1)!.at ? 'success' : 'muted';
  const ticks = range(0, end + 1, delay);
  return (
    <>
      {/* Served jobs cover the foot of each bar, which leaves the rejected jobs red. */}
      <TimedPath d={bars(() => true)} tone="lost" fill="solid" weight={0} />
      <TimedPath d={bars(({ isServed }) => isServed)} tone="success" fill="solid" weight={0} />
      <TimedPath d={(time) => `M${x(Math.max(time, 0))},${base}v${-CHART_HEIGHT}`} weight={1} />
      <Axis scale={level} x={MARGIN} ticks={[JOBS]} />
      <Label x={MARGIN - 9} y={y + 19} anchor="end">
        jobs
      </Label>
      <Axis scale={x} y={base} ticks={hasTimes ? ticks : []} format={(ms) => `${ms / 1000} s`} />
      {now < 0 ? (
        <Label x={MARGIN + 10} y={base - 24}>
          Load on the service
        </Label>
      ) : (
        <Result x={x(0.72 * end)} y={y + 14} anchor="middle" tone={tone}>
          {crashCount} {crashCount === 1 ? 'crash' : 'crashes'}
        </Result>
      )}
    </>
  );
}

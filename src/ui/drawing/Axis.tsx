import type { ScaleLinear } from 'd3-scale';
import { utcTicks } from 'd3-time';
import type { ReactNode } from 'react';
import { clockTime } from '#lib/words.ts';
import { Label } from './Label.tsx';
import { Path } from './paths.tsx';

interface AxisProps {
  readonly scale: ScaleLinear<number, number>;
  /** Where the line is. Labels take the 26 px below it, centred on their ticks. */
  readonly y: number;
  /** Defaults to as many round values as fit. */
  readonly ticks?: readonly number[];
  readonly format?: (value: number) => string;
}

const PX_PER_TICK = 76;

function tickCount(scale: AxisProps['scale']): number {
  const [left = 0, right = 0] = scale.range();
  return Math.max((right - left) / PX_PER_TICK, 2);
}

/** A horizontal linear axis. */
export function Axis({ scale, y, ticks = scale.ticks(tickCount(scale)), format = String }: AxisProps): ReactNode {
  const [left, right] = scale.range();
  const marks = ticks.map((tick) => `M${Math.round(scale(tick))},${y}v5`).join('');
  return (
    <div aria-hidden="true">
      <Path d={`M${left},${y}H${right}${marks}`} weight={1} instant />
      {ticks.map((tick) => (
        <Label key={tick} x={scale(tick)} y={y + 8} anchor="middle">
          {format(tick)}
        </Label>
      ))}
    </div>
  );
}

/** An axis of UTC clock times. The scale's domain is in Unix ms. */
export function TimeAxis({ scale, ...axis }: AxisProps): ReactNode {
  const [start = 0, end = 0] = scale.domain();
  const ticks = axis.ticks ?? utcTicks(new Date(start), new Date(end), tickCount(scale)).map(Number);
  const length = ticks.every((tick) => tick % 60_000 === 0) ? 'hh:mm'.length : undefined;
  return <Axis scale={scale} ticks={ticks} format={(ms) => clockTime(ms).slice(0, length)} {...axis} />;
}

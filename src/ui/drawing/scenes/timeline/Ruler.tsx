import { memo, type ReactNode } from 'react';
import { Ground } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { PathCanvas } from '../../paths.tsx';
import type { Measures } from './measures.ts';

export interface Tick {
  readonly time: number;
  readonly label?: string | undefined;
}

/** The time axis, as a band that holds its own labels, and the floor under it. */
export const Ruler = memo(function Ruler({
  ticks,
  measures,
  crossings,
}: {
  readonly ticks: readonly Tick[];
  readonly measures: Measures;
  /** Where jobs are falling past, in px. A label there makes way for them. */
  readonly crossings?: readonly number[] | undefined;
}): ReactNode {
  const { x, axis, underside, width, isNarrow } = measures;
  const marks = ticks.map(({ time, label }) => `M${Math.round(x(time))},${axis}v${label ? 4 : 7}`).join('');
  const isInTheWay = (time: number): boolean =>
    Boolean(crossings?.some((at) => Math.abs(at - x(time)) < measures.labelWidth * 0.75));
  return (
    <>
      <Ground y={axis} />
      <div className="ruler" style={{ top: axis, height: underside - axis }} />
      <PathCanvas>
        <path d={`M0,${axis}H${width}${marks}`} />
      </PathCanvas>
      {ticks.map(
        ({ time, label }) =>
          label && (
            <Label key={time} x={x(time)} y={axis + (isNarrow ? 3 : 5)} anchor="middle">
              <span className={isInTheWay(time) ? 'tick-label is-in-the-way' : 'tick-label'}>{label}</span>
            </Label>
          ),
      )}
    </>
  );
});

import { MAIL } from '#engine/queue/index.ts';
import { Handle, Item, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { LoadChart } from './LoadChart.tsx';
import { JOBS } from './plan.ts';
import type { HerdActions, HerdState } from './scenario.ts';
import { FOLLOWED, type Traffic } from './service.ts';
import { MARGIN, Stampede } from './Stampede.tsx';
import './herd.css';

export const HEIGHT = { wide: 424, narrow: 380 };
/** Where each crowd stands, where the slider is, and how far below a crowd its chart ends, in px. */
const SIZES = {
  wide: { upper: 106, railY: 214, lower: 312, depth: 84 },
  narrow: { upper: 88, railY: 191, lower: 273, depth: 79 },
};
const PILL = 74;

/**
 * Two crowds run at a service. The first arrives as one, crashes the worried cloud and is thrown back, until it runs
 * out of attempts. The second strings out, passes through and gathers on the far side. The charts keep the trace.
 */
export function Drawing({ frame, act, width, height, isNarrow }: DrawingProps<HerdState, HerdActions>): ReactNode {
  const { delay, compared, plain, jittered, now } = frame.state;
  const { upper, railY, lower, depth } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const [railStart, railEnd] = [96, Math.min(width - MARGIN, 340)];
  const faces = width < 660 ? FOLLOWED / 2 : FOLLOWED;
  const drawHerd = (traffic: Traffic, jitter: number, floor: number): ReactNode => (
    <>
      <Item
        className="herd-floor"
        x={0}
        y={floor}
        width={width}
        height={floor === lower ? height - floor : depth + 6}
        instant
      />
      <Stampede {...{ traffic, faces, jitter, delay, floor }} />
      <LoadChart {...{ traffic, delay, now }} top={floor + 24} base={floor + depth} hasTimes={floor === lower} />
    </>
  );
  return (
    <>
      <Label x={MARGIN} y={4} tone="ink" strong>
        Without jitter
      </Label>
      <Label x={width - MARGIN} y={4} anchor="end" isSilent>
        1 face = {JOBS / faces} jobs
      </Label>
      {drawHerd(plain, 0, upper)}

      <Label x={MARGIN} y={railY - 9} tone="ink" strong>
        With jitter
      </Label>
      <Path d={`M${railStart},${railY}H${railEnd - 4}`} weight={3} instant />
      <Handle
        label="Jitter"
        text={String(compared / 100)}
        min={0}
        max={100}
        step={5}
        value={compared}
        scale={scaleLinear([0, 100], [railStart + PILL / 2 - 2, railEnd - PILL / 2])}
        y={railY - 15}
        width={PILL}
        onChange={(percent) => act('jitter', percent)}
      >
        {(compared / 100).toFixed(2)}
      </Handle>
      {drawHerd(jittered, compared / 100, lower)}
      <KeyList
        name={MAIL.delayed}
        label="The first job to retry"
        members={frame.keys.sortedSet(MAIL.delayed).slice(0, 1)}
        marks={() => ({ head: true })}
      />
    </>
  );
}

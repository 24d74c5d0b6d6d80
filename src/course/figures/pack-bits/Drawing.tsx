import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Ground } from '#ui/drawing/cast/index.ts';
import { Handle, KeyList, Label, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Packing } from './Packing.tsx';
import { MINE, SMALL_MULTIPLIER, type PackBitsActions, type PackBitsState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
const MAX_DRAG = 3 * SMALL_MULTIPLIER - 1;
/** Keeps the handle over its position at both ends of the track. */
const TRACK_INSET = 86;

/**
 * As `mine` arrives later, its arrival number fills a gauge. With 1000, the gauge carries into the priority, and `mine`
 * steps out of the queue and back in behind a less urgent job. With 2³², it stays within its priority.
 */
export function Drawing({
  frame,
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, cramped } = frame.state;
  const floor = height - (isNarrow ? 49 : 56);
  const roomy = frame.keys.sortedSet(MAIL.prioritized);
  const shared = { floor, tier, arrival: counter };
  const [margin, divide] = isNarrow ? [6, width * 0.42] : [20, width / 2];
  return (
    <>
      <Ground y={floor} />
      <Line from={{ x: margin, y: 21 }} to={{ x: width - margin, y: 21 }} weight={3} instant />
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, MAX_DRAG)}
        min={1}
        max={MAX_DRAG}
        scale={scaleLinear([0, MAX_DRAG], [margin + TRACK_INSET, width - margin - TRACK_INSET])}
        y={6}
        width={counter < 10_000 ? 2 * TRACK_INSET : 230}
        onChange={(value) => act('counter', value)}
      >
        {MINE}: arrival {counter}
      </Handle>
      <Packing {...shared} x={margin} width={divide - 1.5 * margin} multiplier={SMALL_MULTIPLIER} jobs={cramped} />
      <p className="visually-hidden">{cramped.map(({ member, score }) => `${member}, score ${score}`).join('; ')}</p>
      <Packing
        {...shared}
        x={divide + margin / 2}
        width={width - divide - 1.5 * margin}
        multiplier={SCORES_PER_TIER}
        jobs={roomy}
      />
      <KeyList
        name={MAIL.prioritized}
        members={roomy}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ score }) => `score ${score}`}
      />
      <Label x={width / 2} y={height - 21} anchor="middle">
        The lowest score, at the top, runs first.
      </Label>
    </>
  );
}

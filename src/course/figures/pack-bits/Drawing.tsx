import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { useChange } from '#ui/drawing/cast/index.ts';
import { Handle, KeyList, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Packing } from './Packing.tsx';
import { findOvertaker, MINE, SKIP, SMALL_MULTIPLIER, type PackBitsActions, type PackBitsState } from './scenario.ts';

const MAX_DRAG = 3 * SMALL_MULTIPLIER - 1;
const MARGIN = 10;
/** Keeps the handle over its position at both ends of the track. */
const TRACK_INSET = 86;

/**
 * Two panels hold the same jobs, one for each multiplier, and a job's height is always its score. The arrival number
 * rises in a container on top of the priority blocks. With 1000, it fills the container and spills over in red, and
 * `mine` slides behind `bulk` on its plinth. Last come its face, the verdict and a red arrow. With 2³², it is a sliver.
 */
export function Drawing({ frame, act, isMidway, width }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, cramped } = frame.state;
  const roomy = frame.keys.sortedSet(MAIL.prioritized);
  const before = useChange({ tier, counter }, `${tier} ${counter}`)?.earlier;
  // Outside a process, a smaller step than the button's comes from a drag, which the picture must follow without delay.
  const isInstant = !isMidway && before?.tier === tier && Math.abs(counter - before.counter) < SKIP;
  const shared = { tier, counter, isInstant };
  return (
    <>
      <Line from={{ x: MARGIN, y: 19 }} to={{ x: width - MARGIN, y: 19 }} weight={3} instant />
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, MAX_DRAG)}
        min={1}
        max={MAX_DRAG}
        scale={scaleLinear([0, MAX_DRAG], [MARGIN + TRACK_INSET, width - MARGIN - TRACK_INSET])}
        y={4}
        width={counter < 10_000 ? 2 * TRACK_INSET : 230}
        onChange={(value) => act('counter', value)}
      >
        {MINE}: arrival {counter}
      </Handle>
      <Packing {...shared} multiplier={SMALL_MULTIPLIER} jobs={cramped} />
      <Packing {...shared} multiplier={SCORES_PER_TIER} jobs={roomy} rival={findOvertaker(cramped, tier)} />
      <KeyList
        name={MAIL.prioritized}
        members={roomy}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ score }) => `score ${score}`}
      />
    </>
  );
}

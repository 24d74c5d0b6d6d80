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
 * Two lines hold the same jobs, one for each multiplier. When `mine` arrives later, its arrival number first grows and
 * lifts it. With 1000, it rises into the next priority's range, and the excess turns red. With 2³², it stays a sliver.
 * Then `mine` hops to its new rank, carrying its score, while the others close up. Last
 * come its face, the verdict, and a red arrow to the less urgent job that is now ahead of it.
 */
export function Drawing({ frame, act, width }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, cramped } = frame.state;
  const roomy = frame.keys.sortedSet(MAIL.prioritized);
  const before = useChange({ tier, counter }, `${tier} ${counter}`)?.earlier;
  // A smaller step than the button's comes from a drag, which the picture must follow without delay.
  const isInstant = before?.tier === tier && Math.abs(counter - before.counter) < SKIP;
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

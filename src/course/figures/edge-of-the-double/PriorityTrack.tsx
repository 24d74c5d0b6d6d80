import { MAX_PRIORITY } from '#engine/queue/index.ts';
import { Handle, Label, Line, useStage } from '#ui/drawing/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { TIERS } from './scenario.ts';

const MARGIN = 10;
const TRACK_Y = 44;

/** The priority's handle, on a track that turns red where the scores pass 2⁵³. */
export function PriorityTrack({
  tier,
  onChange,
}: {
  readonly tier: number;
  readonly onChange: (tier: number) => void;
}): ReactNode {
  const end = useStage().width - MARGIN;
  const x = scaleLinear([TIERS.min - 0.5, TIERS.max + 0.5], [MARGIN, end]);
  const edge = x(MAX_PRIORITY + 0.5);
  return (
    <>
      <Line from={{ x: MARGIN, y: TRACK_Y }} to={{ x: edge - 4, y: TRACK_Y }} tone="success" weight={4} instant />
      <Line from={{ x: edge + 4, y: TRACK_Y }} to={{ x: end, y: TRACK_Y }} tone="lost" weight={4} instant />
      <Label x={MARGIN} y={TRACK_Y + 4} tone="success">
        scores below 2⁵³
      </Label>
      <Label x={end} y={TRACK_Y + 4} anchor="end" tone="lost">
        above 2⁵³: even only
      </Label>
      <Handle
        label="Priority"
        text={String(tier)}
        {...TIERS}
        value={tier}
        scale={x}
        y={6}
        lineTo={TRACK_Y + 5}
        width={168}
        onChange={onChange}
      >
        priority {tier}
      </Handle>
    </>
  );
}

import { hop, Trail, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Path } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';

/** The two ways into the empty line. */
export function WaysIn({ measures }: { readonly measures: PromotionMeasures }): ReactNode {
  const { slots, underside, producer, set } = measures;
  const [top, tip, x] = [underside + 6, set.floor - 30, Math.max(set.set.x - 6, slots(0.5))];
  const turn = { x: producer!.x - 14, y: set.floor - 12 };
  return (
    <>
      <Arrow from={{ x, y: top }} to={{ x, y: tip }} tone="due" weight={2} instant />
      <Label x={x + 8} y={top + 14} tone="due">
        when due
      </Label>
      <Path d={`M${producer!.x},${top}V${turn.y - 14}q0,14 -14,14`} instant />
      <Arrow from={turn} to={{ ...turn, x: turn.x - 70 }} instant />
      <Label x={turn.x} y={turn.y - 24} anchor="end">
        no delay
      </Label>
    </>
  );
}

interface WayOutProps {
  readonly measures: PromotionMeasures;
  /** Whether the worker is free and its next job is the head of `prioritized`. */
  readonly isOpen: boolean;
}

/** An arrow from the head of `prioritized`, over the empty wait list, to the worker. */
export function WayOut({ measures: { set }, isOpen }: WayOutProps): ReactNode {
  const { worker, slot, levels, jobHeight } = set;
  const from = { x: set.set.x + slot / 2 - jobHeight / 2, y: levels(1) - jobHeight / 2 };
  return (
    useLanded(isOpen) && <Trail points={hop(jobHeight / 2)(from, { x: worker.x, y: worker.top - 4 })} tone="due" />
  );
}

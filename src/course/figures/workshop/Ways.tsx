import { hop, Trail, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Path, useStage } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';

/** The ways into the empty line. Both lead to both keys, because a job's priority decides which it joins. */
export function WaysIn({
  measures: { slots, underside, producer, list, set },
}: {
  readonly measures: PromotionMeasures;
}): ReactNode {
  const { isNarrow } = useStage();
  const [left, right, y] = [slots(0) - 12, producer!.x, underside + (isNarrow ? 26 : 34)];
  const [fork, tip] = [y + (isNarrow ? 16 : 26), set.floor - 28];
  const [listX = 0, setX = 0] = [list, set].map(({ set: key, slot }) => key.x + (key.slots * slot) / 2);
  return (
    <>
      <Path d={`M${left},${underside + 4}V${y - 10}q0,10 10,10H${right - 10}q10,0 10,-10V${underside + 4}`} instant />
      <Label x={left + 8} y={y - 22} tone="due">
        when due
      </Label>
      <Label x={right - 8} y={y - 22} anchor="end">
        no delay
      </Label>
      <Path d={`M${(listX + setX) / 2},${y}V${fork}M${listX},${fork}H${setX}`} instant />
      {[listX, setX].map((x) => (
        <div key={x}>
          <Arrow from={{ x, y: fork }} to={{ x, y: tip }} instant />
          <Label x={x + 7} y={(fork + tip) / 2 - 10} tone={x === setX ? 'priority' : 'muted'}>
            {x === setX ? 'a priority' : 'no priority'}
          </Label>
        </div>
      ))}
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

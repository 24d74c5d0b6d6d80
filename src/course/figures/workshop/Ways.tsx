import { hop, Trail, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Path } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';

/** The ways into the empty line. A job that is due and one without a delay both fork by their priority. */
export function WaysIn({ measures }: { readonly measures: PromotionMeasures }): ReactNode {
  const { underside, producer, list, set, frameTop } = measures;
  const middleOf = ({ set: { x, slots }, slot }: typeof set): number => x + (slots * slot) / 2;
  const [wait, prioritized] = [middleOf(list), middleOf(set)];
  const [top, rail, tip] = [underside + 2, frameTop - 14, frameTop + 18];
  const [due, exit] = [wait + (list.isNarrow ? 14 : 60), list.floor - 30];
  return (
    <>
      <Path d={`M${producer!.x},${top}V${rail - 10}q0,10 -10,10H${wait + 10}q-10,0 -10,10`} weight={2} instant />
      <Label x={producer!.x - 8} y={rail - 20} anchor="end">
        no delay
      </Label>
      <Arrow from={{ x: due, y: top }} to={{ x: due, y: rail - 2 }} tone="due" weight={2} instant />
      <Label x={due + 8} y={rail - 20} tone="due">
        when due
      </Label>
      <Arrow from={{ x: wait, y: rail + 10 }} to={{ x: wait, y: tip }} weight={2} instant />
      <Label x={wait} y={tip + 4} anchor="middle">
        no priority
      </Label>
      <Arrow from={{ x: prioritized, y: rail }} to={{ x: prioritized, y: tip }} tone="priority" weight={2} instant />
      <Label x={prioritized} y={tip + 4} anchor="middle" tone="priority">
        with a priority
      </Label>
      {!list.isNarrow && (
        <Arrow from={{ x: list.set.x + 16, y: exit }} to={{ x: list.worker.x + 36, y: exit }} weight={2} instant />
      )}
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

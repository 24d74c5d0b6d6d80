import type { ReactNode } from 'react';
import { useLanded } from '../../cast/index.ts';
import { placement, useStage } from '../../stage-context.ts';
import type { Measures } from './measures.ts';
import { topOf } from './spots.ts';
import type { Spot } from './types.ts';

/** Lights up the head and its plinth. It stays as it is until the next head has landed. */
export function Spotlight({
  measures,
  ...current
}: {
  readonly head: Spot | undefined;
  readonly measures: Measures;
}): ReactNode {
  const stage = useStage();
  const { head } = useLanded(current, [current.head?.x, current.head?.y].join());
  if (!head) return null;
  const { slot, floor } = measures;
  const y = topOf(head, measures) - 7;
  const box = { x: head.x - slot / 2 - 2, y, width: slot + 4, height: floor - y };
  return <div className="line-spotlight" style={placement(box, stage)} />;
}

import type { ReactNode } from 'react';
import { Crowd, useLanded } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { placement, useStage } from '../../stage-context.ts';
import { GAP_WIDTH } from './fold.ts';
import type { Measures } from './measures.ts';
import type { Gap } from './spots.ts';

/** The jobs that there is no room for, each group as a small crowd with its count. */
export function Gaps({ gaps, measures }: { readonly gaps: readonly Gap[]; readonly measures: Measures }): ReactNode {
  const stage = useStage();
  const width = measures.slot * GAP_WIDTH - (measures.slot - measures.plinthWidth);
  const size = Math.min(width / 2 - 1, 22);
  const landed = useLanded(gaps, gaps.map(({ x, y, count }) => [x, y, count]).join());
  // A gap that has moved is left out until the jobs around it have too.
  const shown = landed.filter((gap) => gaps.some(({ x }) => x === gap.x));
  const heap = ({ x, y, count }: Gap): { x: number; y: number }[] =>
    count === 1
      ? [{ x, y: y - 1 }]
      : [-1, 1, 0]
          .slice(0, count)
          .map((side) => ({ x: x + side * (size / 2 + 0.8), y: y - 1 - (side ? 0 : size * 0.9 + 1) }));
  return (
    <>
      {shown.map(({ x, y, count, hasPlinth }) => (
        <div key={`${x} ${hasPlinth}`}>
          {hasPlinth && (
            <div
              className="line-gap"
              style={placement({ x: x - width / 2, y, width, height: measures.floor - y }, stage)}
            />
          )}
          <Label x={x} y={y - size * (count > 2 ? 1.9 : 1) - 21} anchor="middle" strong>
            +{count}
          </Label>
        </div>
      ))}
      {shown.length > 0 && <Crowd points={shown.flatMap(heap)} state="waiting" size={size} />}
    </>
  );
}

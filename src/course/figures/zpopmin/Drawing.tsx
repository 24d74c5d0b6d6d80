import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { listHeight, PriorityList, type Outcome } from '../shared/drawings/PriorityList.tsx';
import { trayHeight, WorkerTray } from '../shared/drawings/WorkerTray.tsx';
import { INITIAL_COUNT, type ZpopminActions, type ZpopminState } from './scenario.ts';

const GAP = 32;
const ROWS = 6;
const heightOf = (isNarrow: boolean): number => trayHeight(isNarrow) + GAP + listHeight(ROWS, isNarrow);
export const HEIGHT = { wide: heightOf(false), narrow: heightOf(true) };

/** Waiting for the first five jobs is normal. It becomes starvation once the reader adds more. */
function describeStarvation(popped: readonly string[], hasAdded: boolean): Outcome | undefined {
  if (!hasAdded || popped.length === 0 || popped.includes('digest')) return undefined;
  return { member: 'digest', value: count(popped.length, 'pop'), caption: 'and digest still waits', tone: 'lost' };
}

export function Drawing({
  frame: { keys, state },
  width,
  isNarrow,
}: DrawingProps<ZpopminState, ZpopminActions>): ReactNode {
  const popped = keys.list(MAIL.active);
  const top = trayHeight(isNarrow);
  return (
    <>
      <WorkerTray taken={popped} />
      <Arrow from={{ x: 30, y: top + GAP }} to={{ x: 30, y: top + 3 }} tone="ink" weight={2} />
      <Label x={42} y={top + 7} tone="ink">
        <code>ZPOPMIN</code>
      </Label>
      <Label x={width} y={top + 7} anchor="end" tone="ink">
        {width > 340 && 'score = '}
        <b data-tone="priority">priority</b> × 2³² + <b data-tone="arrival">arrival</b>
      </Label>
      <PriorityList
        keys={keys}
        y={top + GAP}
        capacity={ROWS}
        maxPriority={3}
        hasScores
        outcome={describeStarvation(popped, state.added > INITIAL_COUNT)}
      />
    </>
  );
}

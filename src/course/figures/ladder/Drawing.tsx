import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { listHeight, PriorityList } from '../shared/drawings/PriorityList.tsx';
import { trayHeight, WorkerTray } from '../shared/drawings/WorkerTray.tsx';
import type { LadderActions, LadderState } from './scenario.ts';

const GAP = 26;
const ROWS = 7;
const heightOf = (isNarrow: boolean): number => trayHeight(isNarrow) + GAP + listHeight(ROWS, isNarrow);
export const HEIGHT = { wide: heightOf(false), narrow: heightOf(true) };

/** The queue from top to bottom in run order. A larger priority has a longer bar, so the tiers form a staircase. */
export function Drawing({
  frame: { keys, state },
  act,
  isNarrow,
}: DrawingProps<LadderState, LadderActions>): ReactNode {
  const top = trayHeight(isNarrow);
  const jobs = keys.sortedSet(MAIL.prioritized);
  const member = state.latest;
  const rank = jobs.findIndex((job) => job.member === member);
  const behind = jobs.length - rank - 1;
  const caption = behind > 0 ? `ahead of ${count(behind, 'job')}` : 'at the back';
  return (
    <>
      <WorkerTray taken={state.taken.toReversed()} isActiveList={false} />
      <Arrow from={{ x: 30, y: top + GAP }} to={{ x: 30, y: top + 3 }} tone="ink" weight={2} />
      <Label x={42} y={top + 4} tone="ink">
        The top job runs next
      </Label>
      <PriorityList
        keys={keys}
        y={top + GAP}
        capacity={ROWS}
        maxPriority={4}
        outcome={rank === -1 ? undefined : { member, overtakes: true, value: `${ordinal(rank + 1)} in line`, caption }}
        onMove={(job, priority) => act('move', job, priority)}
      />
    </>
  );
}

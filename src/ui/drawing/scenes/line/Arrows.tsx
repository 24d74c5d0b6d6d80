import type { ReactNode } from 'react';
import { hop, JOB_SIZE, labelSize, over, textWidth, Trail, useLanded } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import type { Point } from '../../types.ts';
import { leaveList } from './choreography.ts';
import type { Measures } from './measures.ts';
import { laneBetween, topOf } from './spots.ts';
import type { Spot } from './types.ts';

interface ExitProps {
  /** The job that runs next. */
  readonly head: Spot | undefined;
  readonly measures: Measures;
  readonly words: string;
  /** Hides the label while a job is travelling to or from the worker, because the job would cross it. */
  readonly isInUse: boolean;
}

/** The arrow from the head to the worker. It stays as it is until the job that follows it has landed. */
export function ExitArrow({ measures, isInUse, ...current }: ExitProps): ReactNode {
  const { head, words } = useLanded(current, [current.head?.x, current.head?.y, current.words].join());
  if (!head) return null;
  const { worker, shelf, set, isNarrow, lineHeight } = measures;
  const end = { x: worker.x, y: worker.top - 7 };
  if (head.zone === 'list') {
    const start = { x: head.x, y: measures.list!.bottom + 3 };
    return (
      <>
        <Trail points={leaveList(measures)(start, end)} tone="due" />
        {!isInUse && (
          <Label x={start.x + 10} y={start.y + 5} tone="due" strong>
            {words}
          </Label>
        )}
      </>
    );
  }
  const top = topOf(head, measures) - 3;
  const lift = Math.min(14 + (head.x - end.x) / 12, 26);
  // From a tall plinth it leaves sideways, because the finished jobs are above.
  const isSideways = top - lift - lineHeight - 6 < shelf.bottom && head.x - end.x < 2 * measures.slot;
  const side = { x: head.x - (JOB_SIZE.width / 2) * measures.jobScale - 5, y: head.y - 22 };
  const points = isSideways ? hop(side.y > end.y - 20 ? 22 : 5)(side, end) : hop(lift)({ x: head.x - 8, y: top }, end);
  const halfWidth = textWidth(words, labelSize(isNarrow)) / 2;
  const aboveArrow = Math.min(...points.map(({ y }) => y)) - 23;
  // A label on a short arrow would hide most of it.
  const label = isSideways
    ? {
        x: Math.max(end.x, Math.min(halfWidth + 5, set.x / 2)),
        y: end.y - aboveArrow < 70 ? aboveArrow : end.y - 38,
        backdrop: true,
      }
    : { x: Math.max((head.x + end.x) / 2 - 4, halfWidth + 5), y: aboveArrow };
  return (
    <>
      <Trail points={points} tone="due" />
      {!isInUse && !(isSideways && 2 * halfWidth > set.x) && (
        <Label {...label} anchor="middle" tone="due" strong>
          {words}
        </Label>
      )}
    </>
  );
}

interface OvertakingProps {
  readonly spots: readonly Spot[];
  readonly mover: Spot;
  /** Where the arrow starts and ends. */
  readonly from: number;
  readonly to: number;
  readonly measures: Measures;
}

/** The way that a job took, or is about to take, over the others. */
export function OvertakingArrow({ spots, mover, from, to, measures }: OvertakingProps): ReactNode {
  const lane = laneBetween(spots, { ...mover, x: to }, from, measures) - 18;
  function above(x: number): Point {
    const below = spots.filter((spot) => spot.zone === 'set' && Math.abs(spot.x - x) < measures.slot * 0.6);
    return { x, y: below.length > 0 ? Math.min(...below.map((spot) => topOf(spot, measures))) - 4 : lane };
  }
  // The arrow to the worker leaves from the other side of the head.
  const end = above(to + (mover.look.note && to === mover.x ? 10 : 0));
  const start = above(from);
  return <Trail points={over(Math.min(lane, end.y - 16))(start, end)} tone="muted" dashed />;
}

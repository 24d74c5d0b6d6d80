import type { Move } from '#ui/drawing/cast/index.ts';
import { JobBody } from '#ui/drawing/cast/JobBody.tsx';
import { useMove } from '#ui/drawing/cast/use-move.ts';
import { useStage } from '#ui/drawing/index.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import { useRef, type CSSProperties, type ReactNode } from 'react';
import { abbreviate, type Column, type Panel } from './layout.ts';
import { MINE, SMALL_MULTIPLIER } from './scenario.ts';

interface PlinthProps {
  readonly column: Column;
  readonly panel: Panel;
  /** The move of the job that stands on it. */
  readonly move: Move;
}

/** A score as a height, with a block for each step of priority. It moves as one with its job. */
export function Plinth({ column, panel, move }: PlinthProps): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  const { member, score, priority, arrival, crowd, x, y, width, blocks } = column;
  const { floor, unit, multiplier } = panel;
  const styleAt = (feet: Pick<Column, 'x' | 'y'>) => ({
    transform: placement({ x: feet.x - width / 2, y: floor }, stage).transform,
    '--height': `${floor - feet.y}px`,
  });
  useMove(undefined, { x, y, scale: 1, opacity: 1 }, move, (pose) => {
    for (const [name, value] of Object.entries(styleAt(pose))) element.current?.style.setProperty(name, `${value}`);
  });

  const isMine = member === MINE;
  const isLarge = isMine || member === 'bulk';
  // With only one block, `mine` has its score in the same block as its priority.
  const isShort = isMine && blocks === 1;
  const hasWord = !isShort && panel.width >= 170 && width >= (stage.isNarrow ? 45 : 52);
  const size = { width: placement({ x, y, width }, stage).width, '--unit': `${unit}px`, '--blocks': blocks };
  return (
    <div
      ref={element}
      className="packing-plinth"
      style={{ ...styleAt(column), ...size } as CSSProperties}
      data-role={isMine ? 'lead' : isLarge ? 'rival' : undefined}
      data-short={isShort || undefined}
    >
      <div className={priority > blocks ? 'packing-blocks is-broken' : 'packing-blocks'}>
        {crowd ? (
          <>
            <span className="packing-crowd">
              <JobBody state="waiting" />
              {crowd > 1 && <JobBody state="waiting" />}
            </span>
            <span className="packing-count">+{crowd}</span>
          </>
        ) : (
          (hasWord || isLarge) && (
            <>
              {hasWord ? <div>priority</div> : 'P'}
              <b>{abbreviate(priority)}</b>
            </>
          )
        )}
      </div>
      {isMine && <Room column={column} panel={panel} />}
      {isLarge && (
        <b className="packing-score">
          {multiplier === SMALL_MULTIPLIER
            ? abbreviate(score)
            : `${priority < 10 ? priority : '…'}×2³²\n+${abbreviate(arrival)}`}
        </b>
      )}
    </div>
  );
}

/** The container for arrival numbers, which is one block tall. Whatever doesn't fit in it is red. */
function Room({ column, panel }: Omit<PlinthProps, 'move'>): ReactNode {
  const { priority, arrival, fill, x, width } = column;
  const { multiplier, unit } = panel;
  // The label is beside the container until the job has risen out of it. Only priority 2 has free space there.
  const isInside = fill > 0.75;
  const billions = isInside && width < 80 ? '4.3B' : '4.3 billion';
  const capacity = (
    <span>
      room for <b>{multiplier === SMALL_MULTIPLIER ? multiplier - 1 : billions}</b>
    </span>
  );
  return (
    <div className="packing-room">
      <div className="packing-arrival">{isInside && (width > 56 || unit > 50) && capacity}</div>
      {!isInside && priority === 2 && (
        <div className="packing-callout" style={{ maxWidth: x - width / 2 - panel.x - 4 }}>
          {capacity}
        </div>
      )}
      {arrival >= multiplier && (
        <div className={arrival / multiplier > fill ? 'packing-spill is-broken' : 'packing-spill'}>
          {fill > 1.4 && width > 72 && <b>overflow</b>}
        </div>
      )}
    </div>
  );
}

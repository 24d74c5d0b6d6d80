import { timeMove, type Move } from '#ui/drawing/cast/index.ts';
import { useStage } from '#ui/drawing/index.ts';
import { useTween, type Plan } from '#ui/drawing/motion.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import { scaleLinear } from 'd3-scale';
import { useRef, type CSSProperties, type ReactNode } from 'react';
import { abbreviate, type Column, type Panel } from './layout.ts';
import { MINE, SMALL_MULTIPLIER } from './scenario.ts';

interface PlinthProps {
  readonly column: Column;
  readonly panel: Panel;
  /** The move of the job that stands on it. */
  readonly move: Move;
  readonly isHead: boolean;
}

/** `sunk` is the share of its height that is under the floor. */
type Shape = Record<'x' | 'blocks' | 'fill' | 'sunk', number>;

/** A score as a height: a block per priority, and the arrival number on top, to scale. What overflows is red. */
export function Plinth({ column, panel, move, isHead }: PlinthProps): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  const { member, score, priority, arrival, x, width, blocks, fill, room, isBroken } = column;
  const { floor, unit, multiplier, isStacked } = panel;
  const target: Shape = { x, blocks, fill, sunk: 0 };
  const styleOf = (shape: Shape) => ({
    transform: placement({ x: shape.x - width / 2, y: floor }, stage).transform,
    '--blocks': shape.blocks,
    '--fill': shape.fill,
    '--sunk': shape.sunk,
  });

  function plan(start: Shape): Plan<Shape> {
    if (!move.route) return timeMove(move, 1);
    // Instead of sliding through the others, it sinks behind its job and rises to meet it.
    const sunk = scaleLinear([0, 0.05, 0.25, 0.58, 0.8, 1], [start.sunk, start.sunk, 1, 1, 0, 0]);
    const at = (progress: number): Shape => ({ ...(progress < 0.5 ? start : target), sunk: sunk(progress) });
    return { ...timeMove(move, 1), ease: 'linear', at };
  }
  useTween({
    target,
    entry: undefined,
    instant: move.instant,
    plan,
    draw(shape) {
      for (const [name, value] of Object.entries(styleOf(shape))) element.current?.style.setProperty(name, `${value}`);
    },
  });

  const hasWord = priority < 10 && width >= (!isStacked ? 48 : stage.isNarrow ? 60 : 70);
  const base = isStacked && width < 36 ? '…' : `${abbreviate(priority)}×2³²`;
  const size = { width: placement({ x, y: floor, width }, stage).width, '--unit': `${unit}px`, '--room': room };
  return (
    <div
      ref={element}
      className="packed-plinth"
      style={{ ...styleOf(target), ...size } as CSSProperties}
      data-mine={member === MINE || undefined}
    >
      <div className="packed-well">
        <div>
          <div className={isBroken ? 'packed-arrival is-broken' : 'packed-arrival'}>
            {Math.min(fill, room) > 0.6 && <b>+{abbreviate(arrival)}</b>}
          </div>
          <div className={isHead ? 'packed-priority is-head' : 'packed-priority'}>
            <span>
              {!hasWord ? 'P' : isStacked ? 'priority ' : <small>priority</small>}
              <b>{abbreviate(priority)}</b>
            </span>
          </div>
        </div>
      </div>
      <span className="packed-score">
        {multiplier === SMALL_MULTIPLIER ? abbreviate(score) : `${base}\n+${abbreviate(arrival)}`}
      </span>
    </div>
  );
}

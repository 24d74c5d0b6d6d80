import { mix } from 'framer-motion';
import { useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { timeMove, useLanded, usePace, type Move } from '../../cast/index.ts';
import { useTween, type Plan } from '../../motion.ts';
import { offsetX, relativeX, useStage } from '../../stage-context.ts';
import type { Measures } from './measures.ts';
import type { Spot } from './types.ts';

interface PlinthProps {
  readonly spot: Spot;
  readonly measures: Measures;
  /** The move of the job that stands on it. */
  readonly move: Move;
  /** Whether its job is waiting behind the head. A pale plinth keeps the tallest from looking like the winner. */
  readonly isMuted?: boolean;
  /** Whether its job has left. */
  readonly isSinking?: boolean;
  /** Whether its job is counted in a gap, so that only its slider is needed. */
  readonly isFolded?: boolean;
  readonly onFocusChange?: (hasFocus: boolean) => void;
  /** The score, on the floor. */
  readonly caption?: ReactNode;
  /** A `DragInput`, which covers the label. */
  readonly children?: ReactNode;
  /** Makes the label stand out as the thing to drag. `main` is solid, in place of the primary button. */
  readonly emphasis?: 'main' | 'outlined' | undefined;
}

/** Its middle, its top and the opacity of its caption. */
type Column = Record<'x' | 'y' | 'opacity', number>;

const COMPACT = new Intl.NumberFormat('en', { notation: 'compact' });
/** The narrowest plinths that have room for the word “priority”, above the number and beside it, in px. */
const WORD_WIDTH = { above: 44, beside: 78 };

const share = (progress: number, from: number, to: number): number =>
  Math.min(Math.max((progress - from) / (to - from), 0), 1);

/** A score drawn as a height. It rises out of the floor, so that it can change its height without a layout. */
export function Plinth(props: PlinthProps): ReactNode {
  const { spot, measures, move, isSinking, isFolded, onFocusChange, caption, emphasis, children } = props;
  const stage = useStage();
  const pace = usePace();
  const landed = useLanded(props.isMuted);
  const isMuted = move.instant ? props.isMuted : landed;
  const { floor, plinthWidth, unit } = measures;
  const { top, sliver, isBroken, job } = spot.plinth!;
  const [column, blocks, score] = [
    useRef<HTMLDivElement>(null),
    useRef<HTMLDivElement>(null),
    useRef<HTMLElement>(null),
  ];
  const sunk: Column = { x: spot.x, y: floor + 1, opacity: 0 };
  const target = isSinking ? sunk : { x: spot.x, y: top, opacity: 1 };
  const [entry] = useState(() => (stage.canAnimate() ? sunk : undefined));

  function plan(start: Column): Plan<Column> {
    if (isSinking) return { ms: 200 * pace, delay: 80 * pace, ease: 'easeIn' };
    if (!move.route) return timeMove(move, pace);
    // Instead of sliding through the others, it sinks behind its job and rises to meet it.
    const [sink, rise] = [mix(start, { ...sunk, x: start.x }), mix(sunk, target)];
    const turn = start.opacity > 0 ? 0.55 : 0.3;
    const at = (progress: number): Column =>
      progress < turn ? sink(share(progress, 0.05, 0.3)) : rise(share(progress, turn, turn + 0.22));
    return { ...timeMove(move, pace), ease: 'linear', at };
  }
  const across = (x: number): string => `translateX(${offsetX(x - plinthWidth / 2, stage)})`;
  useTween({
    target,
    entry,
    instant: move.instant || move.isCut,
    plan,
    draw({ x, y, opacity }) {
      if (!column.current || !blocks.current) return;
      column.current.style.transform = across(x);
      blocks.current.style.transform = `translateY(${Math.round(y)}px)`;
      if (score.current) score.current.style.opacity = String(opacity);
    },
  });

  const [word, value] = job.priority === undefined ? ['score', job.score] : ['priority', job.priority];
  const isLong = Math.abs(value) > 99;
  const isBeside =
    !isLong && plinthWidth >= (job.priority === undefined ? 62 : WORD_WIDTH.beside) + (children ? 14 : 0);
  const hasWord = isBeside || job.priority === undefined || (plinthWidth >= WORD_WIDTH.above && unit >= 36);
  const style = { width: relativeX(plinthWidth, stage), height: floor, transform: across(target.x) };
  const heights = { '--unit': `${unit}px`, '--sliver': `${sliver.toFixed(1)}px` } as CSSProperties;
  return (
    <div
      ref={column}
      className="plinth"
      style={style}
      onFocus={() => onFocusChange?.(true)}
      onBlur={() => onFocusChange?.(false)}
    >
      <div className="plinth-well">
        <div
          ref={blocks}
          className={`plinth-blocks${job.priority === undefined ? ' is-plain' : ''}${isBroken ? ' is-broken' : ''}`}
          data-muted={isMuted || undefined}
          style={{ ...heights, transform: `translateY(${Math.round(target.y)}px)` }}
        >
          <span className={`plinth-label${children ? ' is-handle' : ''}${emphasis ? ` is-${emphasis}-handle` : ''}`}>
            {job.plinth?.label ?? (
              <span className={isBeside ? 'is-beside' : undefined} hidden={isFolded} aria-hidden="true">
                {hasWord && <small>{word} </small>}
                <b>
                  {!hasWord && !isLong && 'P'}
                  {!Number.isFinite(value) || (Math.abs(value) > 9999 && (plinthWidth < 90 || unit < 36))
                    ? COMPACT.format(value)
                    : value}
                </b>
              </span>
            )}
            {children}
          </span>
        </div>
      </div>
      {caption && !isFolded && (
        <span ref={score} className="plinth-score" aria-hidden="true">
          {caption}
        </span>
      )}
    </div>
  );
}

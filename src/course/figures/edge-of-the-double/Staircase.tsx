import { SCORES_PER_TIER } from '#engine/queue/index.ts';
import { timeMove, type Move } from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Rect } from '#ui/drawing/index.ts';
import { useTween } from '#ui/drawing/motion.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import type { ScalePoint } from 'd3-scale';
import { Fragment, useRef, type ReactNode } from 'react';

/** Stands for the billions of scores between the first arrivals and the last. */
export const BREAK = SCORES_PER_TIER / 2;

/** An offset from the priority's first score, such as `+3` or `2³²−4`. */
export function formatOffset(offset: number): string {
  if (offset < BREAK) return `+${offset}`;
  const excess = offset - SCORES_PER_TIER;
  return excess === 0 ? '2³²' : `2³²${excess < 0 ? '−' : '+'}${Math.abs(excess)}`;
}

/** The part of a score that the arrival number adds, which changes height together with the job on it. */
export function Stair({ move, ...box }: Rect & { readonly move: Move }): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  useTween({
    target: box,
    entry: undefined,
    plan: () => timeMove(move, 1),
    draw: (shown) => element.current && Object.assign(element.current.style, placement(shown, stage)),
  });
  return <div ref={element} className="stair" style={placement(box, stage)} />;
}

interface RungsProps {
  /** The priority's first score. */
  readonly base: number;
  readonly x: number;
  readonly width: number;
  readonly y: ScalePoint<number>;
}

/** A line for each score that a double can hold. The others are struck out. */
export function Rungs({ base, x, width, y }: RungsProps): ReactNode {
  const stage = useStage();
  return y.domain().map((offset) => {
    const isExact = BigInt(base + offset) === BigInt(base) + BigInt(offset);
    const text = offset === BREAK ? '…' : formatOffset(offset);
    return (
      <Fragment key={offset}>
        {isExact && offset !== BREAK && (
          <div className="stair-rung" style={placement({ x, y: y(offset)! - 1, width, height: 2 }, stage)} />
        )}
        <Label x={x - 5} y={y(offset)! - 10} anchor="end" tone={isExact ? 'ink' : 'lost'} strong={isExact}>
          {isExact ? text : <s>{text}</s>}
        </Label>
      </Fragment>
    );
  });
}

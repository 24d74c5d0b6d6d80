import { timeMove, usePace, type Move } from '#ui/drawing/cast/index.ts';
import { useStage, type Rect } from '#ui/drawing/index.ts';
import { useTween } from '#ui/drawing/motion.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import { useRef, type HTMLAttributes, type ReactNode } from 'react';

interface MovingBoxProps extends HTMLAttributes<HTMLDivElement> {
  readonly box: Rect;
  readonly move: Move;
}

/** A box that moves in a straight line and holds back labels until it lands. Unlike a `Sprite`, it can resize. */
export function MovingBox({ box, move, style, ...attributes }: MovingBoxProps): ReactNode {
  const stage = useStage();
  const pace = usePace();
  const element = useRef<HTMLDivElement>(null);
  useTween({
    target: { ...box },
    entry: undefined,
    instant: move.instant,
    plan: () => ({ ...timeMove(move, pace), onEnd: stage.landings.takeOff({ id: undefined, isLead: false }) }),
    draw: (shown) => element.current && Object.assign(element.current.style, placement(shown, stage)),
  });
  return <div ref={element} {...attributes} style={{ ...style, ...placement(box, stage) }} aria-hidden="true" />;
}

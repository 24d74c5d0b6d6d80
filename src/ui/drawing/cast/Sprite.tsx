import { useRef, type ReactNode } from 'react';
import { placement, useStage } from '../stage-context.ts';
import type { Point } from '../types.ts';
import { GLIDE, useMove, type Move } from './use-move.ts';

interface SpriteProps extends Point {
  readonly move?: Move | undefined;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A point that moves like a job and carries something else, such as a stamp on its way to one. */
export function Sprite({ x, y, move = GLIDE, className = '', children }: SpriteProps): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  useMove(undefined, { x, y, scale: 1, opacity: 1 }, move, (pose) => {
    if (element.current) Object.assign(element.current.style, placement(pose, stage), { opacity: pose.opacity });
  });
  return (
    <div ref={element} className={`sprite ${className}`} style={placement({ x, y }, stage)}>
      {children}
    </div>
  );
}

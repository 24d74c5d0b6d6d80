import type { CSSProperties, ReactNode } from 'react';
import { placement, useStage } from '../stage-context.ts';
import type { Point } from '../types.ts';

/** A point between a character's feet, and its size, which defaults to 1. */
export interface Stance extends Point {
  readonly scale?: number;
}

interface StandingProps extends Stance {
  /** Sets the size at a scale of 1. */
  readonly className: string;
  readonly children: ReactNode;
}

/** The box of a character that stays where it is. */
export function Standing({ x, y, scale = 1, className, children }: StandingProps): ReactNode {
  const style = { ...placement({ x, y }, useStage()), '--scale': scale } as CSSProperties;
  return (
    <div className={`standing ${className}`} style={style} aria-hidden="true">
      {children}
    </div>
  );
}

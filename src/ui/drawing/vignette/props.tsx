/** What stands beside the characters in a vignette. A `colour` is any CSS colour. */
import type { ReactNode } from 'react';
import type { Point } from '../types.ts';
import { FLOOR } from './Vignette.tsx';

/** A plinth on the floor, centred on `x`. */
export function Block({ x, height, colour }: Readonly<{ x: number; height: number; colour: string }>): ReactNode {
  return <path d={`M${x - 25} ${FLOOR}v${4 - height}q0-4 4-4h42q4 0 4 4V${FLOOR}z`} fill={colour} />;
}

/** A dashed arc from one point to another, which ends in an arrow that points down. */
export function Hop({
  from,
  to,
  top,
  colour = 'var(--due)',
}: Readonly<{ from: Point; to: Point; top: number; colour?: string }>): ReactNode {
  return (
    <g className="vignette-line" stroke={colour}>
      <path d={`M${from.x} ${from.y}C${from.x} ${top} ${to.x} ${top} ${to.x} ${to.y}`} strokeDasharray="4 6" />
      <path d={`M${to.x - 5} ${to.y - 6}l5 6l5-6`} />
    </g>
  );
}

/** A clock face, centred on a point. */
export function Clock({ x, y }: Point): ReactNode {
  return (
    <g className="vignette-line">
      <circle cx={x} cy={y} r={17} fill="var(--on-block)" stroke="var(--due)" strokeWidth={4} />
      <path d={`M${x} ${y - 10}v10l7 5`} stroke="var(--features)" />
    </g>
  );
}

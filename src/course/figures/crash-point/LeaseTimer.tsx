import { Label, Path, TimedPath, TimedText, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { LEASE_SECONDS } from './methods.ts';

const RADIUS = 15;

/** Clockwise from the top. It stops just short of a full turn, which SVG would not draw. */
function arc({ x, y }: Point, share: number): string {
  if (share <= 0) return '';
  const angle = 2 * Math.PI * Math.min(share, 0.999);
  const end = `${(x + RADIUS * Math.sin(angle)).toFixed(2)},${(y - RADIUS * Math.cos(angle)).toFixed(2)}`;
  return `M${x},${y - RADIUS}A${RADIUS},${RADIUS} 0 ${Number(share > 0.5)} 1 ${end}`;
}

interface LeaseTimerProps extends Point {
  /** In seconds. */
  readonly deadline: number;
  readonly isExpired: boolean;
}

/** A ring that drains as the lease runs out, around the seconds left. */
export function LeaseTimer({ deadline, isExpired, ...centre }: LeaseTimerProps): ReactNode {
  const left = (time: number): number => Math.max(deadline - time, 0);
  return (
    <>
      <Path d={arc(centre, 1)} tone={isExpired ? 'lost' : 'muted'} dashed instant />
      <TimedPath d={(time) => arc(centre, left(time) / LEASE_SECONDS)} tone="due" weight={4} />
      <Label x={centre.x} y={centre.y - 9} anchor="middle" tone={isExpired ? 'lost' : 'due'} strong>
        <TimedText text={(time) => String(Math.ceil(left(time)))} />
      </Label>
    </>
  );
}

import { useRef, useState, type ReactNode } from 'react';
import { useTween } from '../motion.ts';
import { PathCanvas, type PathStyle } from '../paths.tsx';
import { useStage } from '../stage-context.ts';
import type { Point } from '../types.ts';
import { drop, toPath } from './routes.ts';
import { usePace } from './use-move.ts';

/** SVG path data for the head of an arrow that arrives at a point from above. */
const arrowhead = ({ x, y }: Point): string => `M${(x - 5.5).toFixed(1)},${(y - 7).toFixed(1)}l5.5,7l5.5,-7`;

/** An arrow along a job's route, which must end by going down. */
export function Trail({ points, ...style }: PathStyle & { readonly points: readonly Point[] }): ReactNode {
  return (
    <PathCanvas weight={2.2} {...style}>
      <path d={toPath(points)} />
      <path d={arrowhead(points.at(-1)!)} strokeDasharray="none" />
    </PathCanvas>
  );
}

/** An arrow down from where a job started to where it is now. It grows and bends as the job moves. */
export function Tether({ from, to, ...style }: PathStyle & Readonly<Record<'from' | 'to', Point>>): ReactNode {
  const { canAnimate } = useStage();
  const pace = usePace();
  const element = useRef<SVGPathElement>(null);
  const [entry] = useState(() => (canAnimate() ? { x: from.x, y: from.y } : undefined));
  const shape = (end: Point): string => (end.y - from.y < 8 ? '' : toPath(drop(from, end)) + arrowhead(end));
  useTween({
    target: { x: to.x, y: to.y },
    entry,
    plan: () => ({ ms: 440 * pace, delay: 220 * pace, ease: 'easeInOut' }),
    draw: (end) => element.current?.setAttribute('d', shape(end)),
  });
  return (
    <PathCanvas weight={2.2} {...style}>
      <path ref={element} d={shape(to)} />
    </PathCanvas>
  );
}

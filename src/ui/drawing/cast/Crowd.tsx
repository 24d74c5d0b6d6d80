import { useRef, type ReactNode } from 'react';
import { useTween } from '../motion.ts';
import { useStage } from '../stage-context.ts';
import type { Point } from '../types.ts';
import type { JobState } from './job-shapes.ts';

interface CrowdProps {
  /** The middle of each job's bottom edge. */
  readonly points: readonly Point[];
  readonly state: JobState;
  /** Each job's width, from 10 to 22 px. It is a little less tall. */
  readonly size: number;
  /** Moves each job to its new point. Give the crowd a `key` that changes with the number of points. */
  readonly glides?: boolean;
}

/** A job's height in a crowd, as a share of its width. */
export const CROWD_ASPECT = 0.88;

/** Draws a shape after each of the moves in `starts`, which end in semicolons. */
const repeat = (shape: string, starts: string): string => starts.replaceAll(';', shape);

/** Any number of nameless jobs in one state. They are drawn as two paths, so hundreds cost no more than one. */
export function Crowd({ points, state, size, glides }: CrowdProps): ReactNode {
  const { width, height } = useStage();
  const px = (share: number): string => (share * size).toFixed(1);
  const [r, across, down] = [px(0.22), px(0.56), px(CROWD_ASPECT - 0.44)];
  const body = `m-${px(0.28)} 0h${across}q${r} 0 ${r}-${r}v-${down}q0-${r}-${r}-${r}h-${across}q-${r} 0-${r} ${r}v${down}q0 ${r} ${r} ${r}z`;
  const bend = { late: -0.14, starved: -0.14, kept: 0, lost: 0 }[state as string] ?? 0.14;
  const face = `m-${px(0.17)}-${px(0.53)}v.7m${px(0.34)}-.7v.7m-${px(0.29)} ${px(0.22)}q${px(0.12)} ${px(bend)} ${px(0.24)} 0`;
  const starts = points.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)};`).join('');
  const [bodies, faces] = [useRef<SVGPathElement>(null), useRef<SVGPathElement>(null)];
  useTween({
    target: { starts },
    entry: undefined,
    instant: !glides,
    draw(shown) {
      // React has already drawn a crowd that does not glide.
      if (!glides) return;
      bodies.current?.setAttribute('d', repeat(body, shown.starts));
      faces.current?.setAttribute('d', repeat(face, shown.starts));
    },
  });
  return (
    <svg
      className="cast-art cast-crowd"
      data-state={state}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path className="cast-skin" ref={bodies} d={repeat(body, starts)} />
      <path ref={faces} d={repeat(face, starts)} />
    </svg>
  );
}

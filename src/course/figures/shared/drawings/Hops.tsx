import { Job, type JobLook } from '#ui/drawing/cast/index.ts';
import { Path, Timed, TimedPath, useStage } from '#ui/drawing/index.ts';
import { pairs } from 'd3-array';
import type { ReactNode } from 'react';
import { hopOf } from './parabola.ts';
import { useLive } from './use-live.ts';

/** The share of a wait for which the job still looks upset about the failure before it. */
const UPSET = 0.3;

interface HopsProps extends Pick<JobLook, 'state' | 'scale' | 'label'> {
  readonly name: string;
  /** When each attempt is due, in ms from 0. There are at least two. */
  readonly times: readonly number[];
  /** How many attempts have been made. The job goes no further than the next one. */
  readonly made: number;
  readonly x: (ms: number) => number;
  readonly floor: number;
  /** The height of the arc for a wait, in px. */
  readonly rise: (ms: number) => number;
}

/** A job that hops from one attempt to the next with the playhead. The arcs ahead of it are dashed. */
export function Hops({ times, made, x, floor, rise, state, ...job }: HopsProps): ReactNode {
  const hops = pairs(times, (from, to) => ({ from, to, ...hopOf({ from, to, x, y: floor, rise: rise(to - from) }) }));
  const { from, to, pointAt } = hops[Math.max(made - 1, 0)] ?? hops.at(-1)!;
  const face = useLive((time) => (state === 'waiting' && time <= from + UPSET * (to - from) ? 'late' : state));
  const arcsUntil = (time: number): string => hops.map(({ trail }) => trail(time)).join('');
  // A job at 0 would move its name away from the stage's edge, so this one is carried from the middle.
  const middle = useStage().width / 2;
  return (
    <>
      <Path d={arcsUntil(Infinity)} dashed instant />
      <TimedPath d={(time) => arcsUntil(Math.min(time, to))} tone="due" weight={3} />
      <Timed at={(time) => ({ x: pointAt(time).x - middle, y: pointAt(time).y })}>
        <Job {...job} x={middle} y={0} state={face} move={{ instant: true }} />
      </Timed>
    </>
  );
}

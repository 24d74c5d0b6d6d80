import { hop, type Move } from '#ui/drawing/cast/index.ts';
import type { Point } from '#ui/drawing/index.ts';
import type { Layout, Way } from './layout.ts';
import type { Part } from './queue.ts';

export type Origin = Part | 'app' | 'repeat';

/** The arrows that lead from one place to another. */
const JOURNEYS: Partial<Record<`${Origin} ${Origin}`, readonly Way[]>> = {
  'app delayed': ['delay'],
  'app wait': ['add'],
  'app prioritized': ['add'],
  'repeat delayed': ['schedule'],
  'repeat wait': ['schedule', 'promote'],
  'delayed wait': ['promote'],
  'delayed prioritized': ['promote'],
  'delayed active': ['promote', 'take'],
  'wait active': ['take'],
  'prioritized active': ['take'],
  'active completed': ['complete'],
  'active delayed': ['retry'],
  'active failed': ['fail'],
};

/** The corners of the arrows between two places. A job that is undone goes back the way it came. */
export function findWay({ ways }: Pick<Layout, 'ways'>, from: Origin, to: Origin): Point[] {
  const corners = (journey: readonly Way[] = []): Point[] => journey.flatMap((way) => ways[way]);
  const forward = JOURNEYS[`${from} ${to}`];
  return forward ? corners(forward) : corners(JOURNEYS[`${to} ${from}`]).toReversed();
}

/** A move that keeps the job's body on the arrows, and then hops `lift` px over any jobs before its slot. */
export function travel(corners: readonly Point[], halfBody: number, lift: number): Move {
  const feet = corners.map(({ x, y }) => ({ x, y: y + halfBody }));
  return {
    from: feet[0] && { ...feet[0], scale: 0.4 },
    route: (from, to) => [from, ...feet, ...(lift > 0 ? hop(lift)(feet.at(-1) ?? from, to) : [to])],
    ms: 900,
  };
}

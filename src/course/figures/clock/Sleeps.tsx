import { Dot, Label, Path } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { ClockState, Span } from './delayed-set.ts';
import type { Layout } from './layout.ts';

/** How far the control points of an arc are from the axis, in px. */
const BULGE = 34;
const LABEL_HALF_WIDTH = 42;

/** The worker's past sleeps, as hops along the axis from one due time to the next, after a late start. */
export function Sleeps({ state, layout }: { readonly state: ClockState; readonly layout: Layout }): ReactNode {
  const { isVertical, point } = layout;
  const lateStart = state.sleeps.length > 0 && state.claims.find(({ from, to }) => to - from >= 90);
  function labelAt({ from, to }: Span, depth: number): { x: number; y: number; anchor: 'start' | 'middle' } {
    const { x, y } = point((from + to) / 2, depth);
    if (isVertical) return { x, y: y - 9, anchor: 'start' };
    return { x: Math.min(x, point(state.now).x - LABEL_HALF_WIDTH), y: y - 13, anchor: 'middle' };
  }
  return (
    <>
      {lateStart && (
        <Label {...labelAt(lateStart, 14)} tone="lost" strong>
          {lateStart.size} late
        </Label>
      )}
      {state.sleeps.map(({ from, to }) => {
        const corners = [point(from), point(from, BULGE), point(to, BULGE), point(to)];
        const [start, ...rest] = corners.map(({ x, y }) => `${x},${y}`);
        const isClaimed = to < state.now || state.due === 0;
        // On a vertical axis, the jobs that have just come due are where the arc would be.
        if (isVertical && !isClaimed) return null;
        return (
          <Fragment key={from}>
            <Path d={`M${start}C${rest.join(' ')}`} tone="due" dashed instant />
            <Label {...labelAt({ from, to }, BULGE)} tone="due">
              slept {to - from} s
            </Label>
            {isClaimed && <Dot {...point(to)} radius={6} tone="success" instant />}
          </Fragment>
        );
      })}
    </>
  );
}

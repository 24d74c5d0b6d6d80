import { Dot, Label, Path } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

/** How far the control points of an arc are from the axis, in px. */
const BULGE = 30;
const LABEL_HALF_WIDTH = 38;

/** The worker's past sleeps, as hops along the axis from one due time to the next. */
export function Sleeps({
  state,
  layout: { isVertical, point },
}: {
  readonly state: ClockState;
  readonly layout: Layout;
}): ReactNode {
  return state.sleeps.map(({ from, to }) => {
    const [start, ...rest] = [point(from), point(from, BULGE), point(to, BULGE), point(to)].map(
      ({ x, y }) => `${x},${y}`,
    );
    const { x, y } = point((from + to) / 2, BULGE);
    const isClaimed = to < state.now || state.due === 0;
    // On a vertical axis, the jobs that have just come due are where the arc would be.
    if (isVertical && !isClaimed) return null;
    const label = isVertical ? { x, y: y - 9 } : { x: Math.min(x, point(state.now).x - LABEL_HALF_WIDTH), y: y - 13 };
    return (
      <Fragment key={from}>
        <Path d={`M${start}C${rest.join(' ')}`} tone="due" dashed instant />
        <Label {...label} anchor={isVertical ? 'start' : 'middle'} tone="due">
          slept {to - from} s
        </Label>
        {isClaimed && <Dot {...point(to)} tone="success" instant />}
      </Fragment>
    );
  });
}

import { Label, Path } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

/** The worker's past sleeps, as hops along the axis from one due time to the next. */
export function Sleeps({ state, layout }: { readonly state: ClockState; readonly layout: Layout }): ReactNode {
  return state.sleeps.map(({ from, to }) => {
    const { x, y, width } = layout.track.span(from, to);
    return (
      <Fragment key={from}>
        <Path d={`M${x},${y}q${width / 2},-20 ${width},0`} tone="due" weight={2} instant />
        {width >= 40 && (
          <Label x={x + width / 2} y={y - 28} anchor="middle" tone="due">
            slept{width >= 78 && ` ${to - from} s`}
          </Label>
        )}
      </Fragment>
    );
  });
}

import type { ReactNode } from 'react';
import { Trace } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { Term } from './Floor.tsx';
import type { Measures } from './measures.ts';
import type { Spot } from './types.ts';

/** Where a row's labels start, in px from its job's feet. */
const OFFSETS = { wide: { priority: 94, arrival: 196, top: -24 }, narrow: { priority: 80, arrival: 168, top: -20 } };

/** The heading of the grown shelf, and each job's priority and arrival number. They wait until the rows are in place. */
export function PopOrder(props: { readonly spots: readonly Spot[]; readonly measures: Measures }): ReactNode {
  const { shelf, isNarrow } = props.measures;
  const rows = props.spots.filter(({ isHidden }) => !isHidden);
  const earlier = props.spots.length - rows.length;
  const offsets = OFFSETS[isNarrow ? 'narrow' : 'wide'];
  return (
    <Trace isOnRoute>
      <Label x={shelf.x - 14} y={shelf.top - 21}>
        Taken in this order{earlier > 0 && ` (+${earlier} earlier)`}
      </Label>
      {rows.flatMap(({ member, x, y, popped }) =>
        (['priority', 'arrival'] as const).map((kind) => (
          <Label key={`${member} ${kind}`} x={x + offsets[kind]} y={y + offsets.top} tone={kind} strong>
            <Term kind={kind} /> {popped![kind]}
          </Label>
        )),
      )}
    </Trace>
  );
}

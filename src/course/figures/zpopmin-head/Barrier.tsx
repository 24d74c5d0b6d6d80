import { Trace, useLanded } from '#ui/drawing/cast/index.ts';
import { Item, Label } from '#ui/drawing/index.ts';
import type { LineGeometry } from '#ui/drawing/scenes/line/index.ts';
import type { ReactNode } from 'react';
import './zpopmin-head.css';

/** The barrier in front of the sorted set. It closes immediately, but opens only after the last waiting job has gone. */
export function Barrier({
  measures,
  isClosed,
}: Pick<LineGeometry, 'measures'> & { readonly isClosed: boolean }): ReactNode {
  const { gate, floor, list, isNarrow } = measures;
  const isShut = useLanded(isClosed) || isClosed;
  // Lying down, it must not reach the worker.
  const share = Math.min((gate.x - list.x - 4) / gate.height, 1);
  return (
    <>
      <Item x={gate.x} y={floor} className={isShut ? 'barrier' : 'barrier is-open'} instant>
        <span style={{ height: gate.height, scale: isShut ? 1 : `1 ${share}` }} />
      </Item>
      <div aria-hidden="true">
        <Trace key={String(isShut)}>
          <Label
            x={gate.x - (isNarrow ? 14 : 6)}
            y={floor - (isShut ? gate.height + 36 : 45)}
            anchor="middle"
            tone={isShut ? 'lost' : 'success'}
            strong
            backdrop={isShut}
          >
            {isShut ? 'closed' : 'open'}
          </Label>
          {!isShut && (
            <Label x={list.x + (list.slots * measures.slot) / 2} y={floor - (isNarrow ? 72 : 64)} anchor="middle">
              empty
            </Label>
          )}
        </Trace>
      </div>
      <p className="visually-hidden">The barrier in front of the sorted set is {isClosed ? 'closed' : 'open'}.</p>
    </>
  );
}

import { Trace, useLanded } from '#ui/drawing/cast/index.ts';
import { Item, Label } from '#ui/drawing/index.ts';
import type { LineGeometry } from '#ui/drawing/scenes/line/index.ts';
import type { CSSProperties, ReactNode } from 'react';
import './wait-first.css';

interface BarrierProps extends Pick<LineGeometry, 'measures'> {
  readonly isClosed: boolean;
  /** Writes the rule above it, where any new job would cross the words. */
  readonly isExplained: boolean;
}

/** The barrier in front of the sorted set. It closes immediately, but opens only after the last waiting job has gone. */
export function Barrier({ measures, isClosed, isExplained }: BarrierProps): ReactNode {
  const { gate, floor, list, set, slot } = measures;
  const isShut = useLanded(isClosed) || isClosed;
  return (
    <>
      <Item x={gate.x} y={floor} className={isShut ? 'barrier' : 'barrier is-open'} instant>
        <span style={{ '--height': `${gate.height}px` } as CSSProperties} />
      </Item>
      <div aria-hidden="true">
        <Trace key={String(isShut)}>
          {isShut && isExplained && (
            <Label x={gate.x - 6} y={floor - gate.height - 41} tone="ink">
              <b>Not checked</b> until
              <br />
              the list is empty
            </Label>
          )}
          {!isShut && (
            <Label x={set.x + (set.slots * slot) / 2} y={list!.floor / 2 - 4} anchor="middle">
              Empty, so <b data-tone="due">the set is next</b>
            </Label>
          )}
        </Trace>
      </div>
      <p className="visually-hidden">The barrier in front of the sorted set is {isClosed ? 'closed' : 'open'}.</p>
    </>
  );
}

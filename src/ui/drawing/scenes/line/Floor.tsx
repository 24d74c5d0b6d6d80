import { ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { Label } from '../../Label.tsx';
import { relativeX, useStage } from '../../stage-context.ts';
import type { Measures } from './measures.ts';
import type { Spot } from './types.ts';

interface FloorProps {
  readonly measures: Measures;
  /** Explains the blocks and the stamps. */
  readonly legend: ReactNode;
}

/** The floor, and the names of everything that stands on it. */
export function Floor({ measures, legend }: FloorProps): ReactNode {
  const stage = useStage();
  const { floor, rows, worker, list, set, slot, area } = measures;
  const bracket = ({ x, slots }: Measures['set'], name: string, remark: string): ReactNode => (
    <p
      className="line-bracket"
      style={{ left: relativeX(x + 2, stage), top: rows.brackets, width: relativeX(slots * slot - 4, stage) }}
    >
      <span>
        <b>{name}</b>
        {slots * slot > (name + remark).length * 7.4 + 20 && remark}
      </span>
    </p>
  );
  const hasList = list.slots > 0;
  const listEnd = list.x + list.slots * slot;
  const legendStart = measures.isNarrow && !hasList ? area.x : set.x;
  return (
    <>
      <div className="stage-floor" style={{ top: floor }} />
      <Label x={worker.x} y={rows.scores} anchor="middle" tone="ink" strong>
        Worker
      </Label>
      {hasList && bracket(list, '1. wait list', '')}
      {hasList && (
        <Label x={(list.x + listEnd) / 2} y={rows.key} anchor="middle">
          no priority
        </Label>
      )}
      {bracket(set, hasList ? '2. sorted set' : 'sorted set', ', lowest score first')}
      {legend && (
        <Label x={(legendStart + area.x + area.width) / 2} y={rows.key} anchor="middle" tone="ink">
          {legend}
        </Label>
      )}
    </>
  );
}

/** Numbers the positions in the set. The numbers belong to the floor, so they stay where they are when jobs move. */
export function Ranks({ spots, measures }: { readonly spots: readonly Spot[]; readonly measures: Measures }): ReactNode {
  return spots
    .filter(({ zone }) => zone === 'set')
    .map(
      ({ x, isHidden }, rank) =>
        !isHidden && (
          <Label key={x} x={x} y={measures.rows.scores} anchor="middle" tone="ink">
            {ordinal(rank + 1)}
          </Label>
        ),
    );
}

/** The word “priority” or “arrival”, beside a sample of the shape that shows it. */
export function Term({ kind }: { readonly kind: 'priority' | 'arrival' }): ReactNode {
  return (
    <b className="line-term" data-tone={kind}>
      {kind}
    </b>
  );
}

/** The formula for a composite score, as a legend. */
export function Formula({ hasArrival }: { readonly hasArrival: boolean }): ReactNode {
  const { width } = useStage();
  return (
    <>
      score = <Term kind="priority" /> × 2³²
      {hasArrival && (
        <>
          {' + '}
          <Term kind="arrival" />
          {width > 350 && <span data-tone="muted"> (not to scale)</span>}
        </>
      )}
    </>
  );
}

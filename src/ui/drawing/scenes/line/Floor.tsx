import type { ReactNode } from 'react';
import { Ground, labelSize, textWidth } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { relativeX, useStage } from '../../stage-context.ts';
import type { Measures } from './measures.ts';

interface FloorProps {
  readonly measures: Measures;
  /** Explains the blocks and the stamps. */
  readonly legend: ReactNode;
  readonly isHighestFirst?: boolean | undefined;
}

/** The floor, and the names of everything that stands on it. */
export function Floor({ measures, legend, isHighestFirst }: FloorProps): ReactNode {
  const stage = useStage();
  const { floor, rows, worker, list, set, slot, area, isNarrow } = measures;
  const width = set.slots * slot;
  const hasKeyRow = rows.key > rows.brackets;
  const across = { left: relativeX(set.x + 2, stage), width: relativeX(width - 4, stage) };
  const bracket = (top: number, name: string, remark: ReactNode): ReactNode => (
    <p className="line-bracket" style={{ ...across, top }}>
      <span>
        <b>{name}</b>
        {(typeof remark !== 'string' || width > textWidth(name + remark, labelSize(isNarrow)) + 24) && remark}
      </span>
    </p>
  );
  return (
    <div aria-hidden="true">
      <Ground y={floor} />
      <Label x={worker.x} y={rows.scores} anchor="middle" tone="ink" strong>
        Worker
      </Label>
      {list && (
        <>
          <div
            className="line-platform"
            style={{
              ...across,
              top: area.y + 8,
              height: list.floor - area.y - 8,
              borderBottomWidth: list.bottom - list.floor,
            }}
          />
          {bracket(list.floor + 4, 'First: wait list', ', no priority')}
        </>
      )}
      {bracket(
        rows.brackets,
        list ? 'Then: sorted set' : 'sorted set',
        legend && !hasKeyRow ? <>, by {legend}</> : `, ${isHighestFirst ? 'highest' : 'lowest'} score first`,
      )}
      {legend && hasKeyRow && (
        <Label x={((isNarrow ? area.x : set.x) + area.x + area.width) / 2} y={rows.key} anchor="middle" tone="ink">
          {legend}
        </Label>
      )}
    </div>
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

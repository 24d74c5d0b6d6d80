import { JOB_SIZE, labelSize, textWidth, Tray, useLanded } from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Rect } from '#ui/drawing/index.ts';
import type { Place } from '#ui/drawing/scenes/promotion/index.ts';
import { sum } from 'd3-array';
import type { ReactNode } from 'react';
import type { DrawnJob } from './jobs.ts';

type Ending = 'completed' | 'failed';

const SIZES = { wide: { scale: 0.7, padding: 9 }, narrow: { scale: 0.52, padding: 4 } };

/** Places the jobs that fit on a shelf, with their names if there is room for them all. */
export function shelve(ending: Ending, jobs: readonly DrawnJob[], box: Rect, isNarrow: boolean): Place[] {
  const { scale, padding } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const [body, room] = [JOB_SIZE.width * scale, box.width - 2 * padding];
  const named = jobs.map(({ label }) => body + textWidth(label, labelSize(isNarrow)) + padding + 8);
  const hasNames = sum(named) <= room;
  const fitting = Math.floor(room / (body + 2));
  // The count of the rest takes the last slot.
  return jobs.slice(0, jobs.length > fitting ? fitting - 1 : fitting).map(({ member, label }, index) => ({
    member,
    zone: 'shelf',
    x: box.x + padding + body / 2 + (hasNames ? sum(named.slice(0, index)) : index * (body + 2)),
    y: box.y + box.height - 9,
    look: { state: ending === 'failed' ? 'lost' : 'finished', scale, side: 'right', label: hasNames ? label : '' },
  }));
}

interface ShelfProps extends Rect {
  readonly ending: Ending;
  /** How many jobs there is no room for. */
  readonly hidden: number;
}

/** The tray for `completed` or `failed`. The scene draws the jobs on it. */
export function Shelf({ ending, hidden, ...box }: ShelfProps): ReactNode {
  const { padding } = SIZES[useStage().isNarrow ? 'narrow' : 'wide'];
  const rest = useLanded(hidden);
  return (
    <div aria-hidden="true">
      <Tray {...box} />
      <Label x={box.x + padding + 2} y={box.y + padding / 2 - 1} tone={ending === 'failed' ? 'lost' : 'success'} strong>
        {ending}
      </Label>
      {rest > 0 && (
        <Label x={box.x + box.width - padding} y={box.y + box.height - 32} anchor="end" strong>
          +{rest}
        </Label>
      )}
    </div>
  );
}

import { HOUR } from '#lib/time.ts';
import { Ghost } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Line } from '#ui/drawing/index.ts';
import { Tag } from '#ui/drawing/scenes/timeline/parts.ts';
import type { ReactNode } from 'react';
import type { Layout } from './layout.ts';

/** What became of an hour's job. */
export type Status = 'pending' | 'taken' | 'running' | 'done' | 'deleted';

interface HourProps {
  readonly slot: number;
  /** Undefined if the hour has never had a job. */
  readonly status: Status | undefined;
  readonly now: number;
  readonly chained: readonly number[];
  /** Whether a job is passing through the hour's column. */
  readonly isBusy: boolean;
  readonly layout: Layout;
}

export const isClaimed = (status: Status | undefined): boolean =>
  status === 'taken' || status === 'running' || status === 'done';

/** An hour's part of the chain: the arrow that created its job, and then the job's way to the worker or a missed run. */
export function Hour({ slot, status, now, chained, isBusy, layout }: HourProps): ReactNode {
  const { perch, seat, link, slots, ground, axis, underside, tray, jobScale } = layout;
  const { x } = perch(slot);
  const gap = (underside + tray.y) / 2 - 9;
  const hasRun = isClaimed(status);
  return (
    <>
      {status && <Line from={perch(slot)} to={{ x, y: axis }} weight={2} />}
      {(hasRun || !status) && !isBusy && (
        <Label x={x} y={ground - 21} anchor="middle">
          {slot <= now ? <Tag>{hasRun ? 'taken' : 'no job'}</Tag> : 'no job'}
        </Label>
      )}
      {(hasRun || (status === 'pending' && !chained.includes(slot))) && (
        <Arrow dashed={!hasRun} from={{ x, y: underside + 3 }} to={{ x, y: tray.y - 3 }} weight={2} />
      )}
      {chained.includes(slot) && slots.includes(slot - HOUR) && (
        <>
          <Arrow {...link(slot)} tone="due" weight={3} />
          {!hasRun && (
            <Label x={(perch(slot - HOUR).x + x) / 2} y={gap} tone="due" strong>
              creates
            </Label>
          )}
        </>
      )}
      {!hasRun && slot < now && (
        <>
          <Ghost {...seat(slot)} scale={jobScale} />
          <Label x={x} y={tray.y + 20} anchor="middle" tone="lost" strong>
            missed
          </Label>
        </>
      )}
    </>
  );
}

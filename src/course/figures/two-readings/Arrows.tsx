import { hop, JOB_SIZE, Trail, useEntrance, useIsUnderway, useLanded } from '#ui/drawing/cast/index.ts';
import { Label, type Point } from '#ui/drawing/index.ts';
import { Spotlight } from '#ui/drawing/scenes/line/parts.ts';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';
import { descend, spotAt, type Layout } from './layout.ts';
import { ALL_JOBS, URGENT, type TwoReadingsState } from './scenario.ts';

interface ArrowsProps {
  readonly state: TwoReadingsState;
  readonly head: Job | undefined;
  readonly layout: Layout;
}

/** From the feet of the line's head to just above its labels, in px. */
function reach(head: Job, { headLook, placeOf, line }: Layout): number {
  const { scale, note } = headLook(head, 'prioritized');
  return JOB_SIZE.height * scale + (note || placeOf(head, 'prioritized').isRaised ? 2 : 1) * line.lineHeight + 2;
}

/** An arrow from under a job's due time. */
const fromTimeline = (job: Job, to: Point, { placeOf, time, lanes }: Layout): readonly Point[] =>
  descend(lanes.arrows)({ x: placeOf(job, 'delayed').x, y: time.underside - 2 }, to);

/** The way that `reset` takes to the line, and the way from the head to the worker. */
export function Arrows({ state, head, layout }: ArrowsProps): ReactNode {
  const { reading, taken } = state;
  const urgent = ALL_JOBS.get(URGENT)!;
  const { x, y } = layout.placeOf(urgent, 'prioritized');
  const end = { x: x + layout.line.slot / 16, y: y - reach(urgent, layout) - (layout.line.isNarrow ? 16 : 8) };
  // It fades while the other jobs cross it, so that they do not seem to follow it.
  const isCrossed = useLanded(reading, reading, URGENT) !== useLanded(reading);
  return (
    <>
      {head && <Exit key={`${reading} ${head.id}`} state={state} head={head} layout={layout} />}
      {reading === 'prioritized' && !taken.includes(URGENT) && (
        <div style={{ opacity: isCrossed ? 0.12 : 1, transition: 'opacity 0.2s' }}>
          <Trail points={fromTimeline(urgent, end, layout)} tone="ink" weight={3} />
        </div>
      )}
    </>
  );
}

/** Lights up the head once it has landed, and joins it to the worker once the others have too. */
function Exit({ state: { reading, taken }, head, layout }: ArrowsProps & { readonly head: Job }): ReactNode {
  const { line, time } = layout;
  const entrance = useEntrance();
  const isHeadMoving = useIsUnderway(entrance, head.id);
  const isAnyMoving = useIsUnderway(entrance);
  const isTimed = reading === 'delayed';
  const feet = layout.placeOf(head, reading);
  const start = { x: feet.x - line.slot / 6, y: feet.y - reach(head, layout) - 2 };
  // The last job that was taken stands on the worker.
  const end = { x: line.worker.x, y: line.worker.top - 5 - (taken.length > 0 ? line.jobHeight : 0) };
  return (
    <>
      {!isTimed && !isHeadMoving && (
        <Spotlight head={spotAt(feet, head.id, head.tier)} measures={{ ...line, jobHeight: reach(head, layout) - 2 }} />
      )}
      {!isAnyMoving && <Trail points={isTimed ? fromTimeline(head, end, layout) : hop(12)(start, end)} tone="due" />}
      {!isAnyMoving && taken.length === 0 && (
        <Label x={isTimed ? feet.x + 8 : 8} y={isTimed ? time.underside + 8 : start.y - 54} tone="due" strong>
          smallest{isTimed ? ' ' : <br />}score
        </Label>
      )}
    </>
  );
}

import { dueBound, MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, Bar, centred, grid, Job, Label, Line, Result, Slot, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { LANE_HEADER, ReadyJobs } from '../shared/drawings/ReadyJobs.tsx';
import { priorityText } from '../shared/scenarios/delayed-jobs.ts';
import { DELAYED_BOTTOM, DelayedRow } from './DelayedRow.tsx';
import type { SweepActions, SweepState } from './scenario.ts';

const WORKER_HEIGHT = 58;
const STATUS = { busy: 'busy', calling: 'sweeps', done: 'free' } as const;

/** The only way out of the delayed set leads through the worker, so its long job blocks the way. */
export function Drawing(props: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { frame, width, height } = props;
  const { state, keys } = frame;
  const { now, jobs, worker, held, moved } = state;
  const isBusy = worker === 'busy';
  const due = keys.sortedSet(MAIL.delayed).filter(({ score }) => score <= dueBound(now)).length;
  const heldPriority = jobs.find(({ id }) => id === held)?.priority;
  const longest = Math.max(keys.list(MAIL.wait).length, keys.sortedSet(MAIL.prioritized).length);

  const laneHeight = height * 0.35;
  const lane = grid({ x: 0, y: height - laneHeight, width, height: laneHeight }, { columns: 2, gap: width / 40 });
  const middle = { x: Math.max(width / 2, 156), y: (DELAYED_BOTTOM + lane(0).y) / 2 + 2 };
  const box = centred({ ...middle, x: width / 2 }, Math.min(width, 420), WORKER_HEIGHT);
  const seat = centred(middle, Math.min(width * 0.26, 120), 42);
  const gapY = (DELAYED_BOTTOM + box.y) / 2;
  const exit = { ...middle, y: DELAYED_BOTTOM };

  return (
    <>
      <DelayedRow {...props} />
      <Worker {...box} mood={isBusy ? 'busy' : 'awake'} status={STATUS[worker]} />
      {isBusy ? (
        <>
          <Line from={exit} to={{ ...exit, y: box.y - 12 }} tone="lost" weight={3} />
          <Bar {...centred({ ...exit, y: box.y - 10 }, 32, 5)} tone="lost" />
        </>
      ) : (
        <Arrow from={exit} to={anchor(seat, 'top', 4)} tone="ink" weight={3} />
      )}
      <Label x={middle.x - 24} y={gapY - 9} anchor="end" tone={isBusy ? 'lost' : 'ink'}>
        {isBusy ? 'no sweep' : 'sweep'}
      </Label>
      <Result x={middle.x + 24} y={gapY - 14} tone={isBusy && due > 0 ? 'lost' : 'ink'}>
        {isBusy ? `${due} stuck` : `${moved.length} moved`}
      </Result>
      <Slot {...seat} />
      <Job
        name="long job"
        detail={isBusy ? 'running' : 'finished'}
        state={isBusy ? 'running' : 'finished'}
        {...seat}
        x={isBusy ? seat.x : box.x + box.width - seat.width - 8}
      />
      {held !== undefined && (
        <Job key={held} id={held} name={held} detail={priorityText(heldPriority!)} state="due" isMarked {...seat} />
      )}
      {[false, true].map((hasPriority) => {
        const priorities = heldPriority === undefined ? moved.map(({ tier }) => tier) : [heldPriority];
        const isUsed = !isBusy && priorities.some((priority) => priority > 0 === hasPriority);
        const tone = !isUsed ? 'muted' : hasPriority ? 'priority' : 'ink';
        const to = { x: middle.x + (hasPriority ? 0.15 : -0.15) * width, y: lane(0).y - 3 };
        return (
          <Fragment key={String(hasPriority)}>
            <Arrow
              from={{ ...middle, y: box.y + box.height }}
              to={to}
              tone={tone}
              weight={isUsed ? 3 : 1.5}
              dashed={!isUsed}
            />
            <Label x={to.x + (hasPriority ? 6 : -6)} y={to.y - 21} anchor={hasPriority ? 'start' : 'end'} tone={tone}>
              {hasPriority ? 'has priority' : 'no priority'}
            </Label>
          </Fragment>
        );
      })}
      <ReadyJobs
        {...{ keys, jobs }}
        moved={moved.map(({ id }) => id)}
        waitLane={lane(0)}
        priorityLane={lane(1)}
        pitch={(laneHeight - LANE_HEADER - 2) / Math.min(Math.max(longest, 3), 5)}
      />
    </>
  );
}

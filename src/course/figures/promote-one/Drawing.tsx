import { MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, Job, KeyList, Label, Lane, Result, Slot, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { dueIn, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { LANE_HEADER, ReadyJobs } from '../shared/drawings/ReadyJobs.tsx';
import { DELAYED, runOrder } from '../shared/scenarios/delayed-jobs.ts';
import type { PromoteActions, PromoteState } from './scenario.ts';

const QUEUE_TOP = 76;
const GAP = 6;

const rowOf = (name: string | undefined): number => DELAYED.findIndex(({ id }) => id === name);

/** A promoted job crosses from the delayed set to its place in the worker's queue. */
export function Drawing({ frame, act, width, height }: DrawingProps<PromoteState, PromoteActions>): ReactNode {
  const { keys, state } = frame;
  const { moved, promoted, refused } = state;
  const order = runOrder(keys);
  const waiting = keys.list(MAIL.wait).length;
  const single = moved.find((id) => promoted.includes(id));

  const margin = Math.max((width - 580) / 2, 0);
  const delayedLane = { x: margin, y: 0, width: Math.min(width * 0.37, 170), height: 235 };
  const slot = (row: number): Rect => ({ x: margin + 10, y: 32 + 51 * row, width: delayedLane.width - 20, height: 42 });
  const queueWidth = Math.min(width * 0.5, 230);
  const queue = { x: width - margin - queueWidth, width: queueWidth };
  const pitch = Math.min((height - QUEUE_TOP - GAP - 2 * LANE_HEADER - 4) / order.length, 46);
  const waitLane = { ...queue, y: QUEUE_TOP, height: LANE_HEADER + waiting * pitch + 2 };
  const priorityTop = QUEUE_TOP + waitLane.height + GAP;
  const rowY = (rank: number): number =>
    (rank < waiting ? QUEUE_TOP : priorityTop - waiting * pitch) + LANE_HEADER + (rank + 0.5) * pitch;
  const result = { x: margin, y: delayedLane.height + 8 };

  return (
    <>
      <Lane {...delayedLane} outlined tone="due" label="Delayed" />
      {DELAYED.map(({ id }, row) => (
        <Slot key={id} {...slot(row)} tone={id === refused ? 'lost' : undefined} />
      ))}
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)}>
        {({ member }) => (
          <Job
            name={member}
            detail={dueIn(DELAYED[rowOf(member)]!.due - OPENS)}
            press={{ label: `Promote ${member} now`, onPress: () => act('promote', member) }}
            {...slot(rowOf(member))}
          />
        )}
      </KeyList>
      <Worker {...queue} y={0} height={56} status={`next: ${order[0]}`} />
      <Arrow from={anchor(waitLane, 'top')} to={anchor(waitLane, 'top', 17)} tone="ink" />
      <ReadyJobs
        {...{ keys, moved, pitch, waitLane }}
        jobs={DELAYED}
        priorityLane={{ ...queue, y: priorityTop, height: height - priorityTop }}
      />
      {moved.map((id) => (
        <Arrow
          key={id}
          from={anchor(slot(rowOf(id)), 'right')}
          to={{ x: queue.x - 2, y: rowY(order.indexOf(id)) }}
          curve="horizontal"
          tone="ink"
          weight={2}
        />
      ))}
      {rowOf(refused) >= 0 && (
        <Label x={margin + delayedLane.width / 2} y={slot(rowOf(refused)).y + 11} anchor="middle" tone="lost" strong>
          ✗ not here
        </Label>
      )}
      {refused ? (
        <Result {...result} tone="lost" caption="not delayed">
          Error −3
        </Result>
      ) : single ? (
        <Result
          {...result}
          caption={
            <>
              <code>{single}</code> must wait
            </>
          }
        >
          {ordinal(order.indexOf(single) + 1)} in line
        </Result>
      ) : (
        moved.length > 0 && (
          <Result {...result} caption="priorities ignored">
            {moved.length} moved
          </Result>
        )
      )}
    </>
  );
}

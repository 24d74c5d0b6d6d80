import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { Job, KeyList, Label, Lane, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { priorityText, RANKED, runOrder, type DelayedJob } from '../shared/scenarios/delayed-jobs.ts';

interface ReadyJobsProps {
  readonly keys: KeyView;
  readonly jobs: readonly DelayedJob[];
  /** The jobs that just arrived. */
  readonly moved: readonly string[];
  readonly waitLane: Rect;
  readonly priorityLane: Rect;
}

/** The height of a lane's name, in px. */
const LANE_HEADER = 26;

/** The wait list and the prioritized set, each with its next job at the top. */
export function ReadyJobs({ keys, jobs, moved, waitLane, priorityLane }: ReadyJobsProps): ReactNode {
  const wait = keys.list(MAIL.wait);
  const order = runOrder(keys);
  const longest = Math.max(wait.length, order.length - wait.length);
  const capacity = Math.min(Math.max(longest, 3), 5);
  const pitch = (waitLane.height - LANE_HEADER - 2) / capacity;
  const hasRings = pitch >= 34;
  const gap = hasRings ? 9 : 3;

  function drawRow(name: string, lane: Rect, row: number, length: number): ReactNode {
    const shown = length > capacity ? capacity - 1 : length;
    const priority = name === RANKED.id ? RANKED.tier : jobs.find(({ id }) => id === name)?.priority;
    const box = {
      x: lane.x + 9,
      y: lane.y + LANE_HEADER + row * pitch + gap / 3,
      width: Math.min(lane.width * 0.42, 120),
    };
    const labelY = box.y + (pitch - gap) / 2 - 9;
    if (row >= shown) {
      return (
        row === shown && (
          <Label x={box.x} y={labelY}>
            +{length - shown} more
          </Label>
        )
      );
    }
    return (
      <>
        <Job name={name} isMarked={hasRings && moved.includes(name)} {...box} height={pitch - gap} />
        {priority ? (
          <Label x={box.x + box.width + 8} y={labelY} tone="priority">
            {priorityText(priority)}
          </Label>
        ) : null}
      </>
    );
  }

  return (
    <>
      <Lane {...waitLane} outlined label="Wait list" />
      <Lane {...priorityLane} outlined tone="priority" label="Prioritized set" />
      <KeyList name={MAIL.wait} members={wait} marks={(name) => ({ head: name === order[0] })}>
        {(name) => drawRow(name, waitLane, order.indexOf(name), wait.length)}
      </KeyList>
      <KeyList
        name={MAIL.prioritized}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={({ member }) => ({ head: member === order[0] })}
      >
        {({ member }, rank) => drawRow(member, priorityLane, rank, order.length - wait.length)}
      </KeyList>
    </>
  );
}

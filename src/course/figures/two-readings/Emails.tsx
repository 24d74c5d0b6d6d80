import { Ghost, Job, JOB_SIZE, useEntrance, useIsUnderway, useLanded, type Move } from '#ui/drawing/cast/index.ts';
import { Label, Line } from '#ui/drawing/index.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import type { Job as Email } from '../shared/data/jobs.ts';
import type { Layout } from './layout.ts';
import { JOBS_OF, otherReading, URGENT, type Reading, type TwoReadingsState } from './scenario.ts';

export const SCORES = {
  delayed: { name: 'due time', tone: 'due', describe: ({ due }: Email): string => clockTime(due) },
  prioritized: { name: 'priority', tone: 'priority', describe: ({ tier }: Email): string => `priority ${tier}` },
} as const;
/** From a job's feet to the end of its labels, in px. */
const LABEL_REACH = 86;
/** In ms. */
const CROSSING = { ms: 700, gap: 360 };
/** A taken job visits the worker and then returns to its row. */
const VISIT_MS = 1300;

/** A job's row in a column. Taken jobs keep their rows, so that both orders stay whole. */
const rowOf = (email: Email, side: Reading): number =>
  JOBS_OF.few.toSorted((a, b) => (side === 'delayed' ? a.due - b.due : a.tier - b.tier)).indexOf(email);

interface EmailsProps {
  readonly state: TwoReadingsState;
  readonly head: string | undefined;
  readonly layout: Layout;
}

/** The six named jobs, each with a line to the position that the other score would give it. */
export function Emails(props: EmailsProps): ReactNode {
  return JOBS_OF.few.map((email) => <Crossing key={email.id} email={email} {...props} />);
}

function Crossing({
  email,
  state: { reading, taken },
  head,
  layout,
}: EmailsProps & { readonly email: Email }): ReactNode {
  const { id } = email;
  const other = otherReading(reading);
  const row = rowOf(email, reading);
  const [start, end] = [layout.door(other, rowOf(email, other)), layout.door(reading, row)];
  // The new head waits for the old one to land, so that only one job looks next.
  const isSettled = useLanded(reading) === reading;
  const { tone, describe } = SCORES[useLanded(reading, reading, id)];
  // A job's labels are on its right, so it keeps that far from the right-hand column until it is level with its row.
  const [left, right] = [Math.min(start.x, end.x), Math.max(start.x, end.x)];
  const doors = [start, end].map(({ x, y }) => ({
    x: Math.max(Math.min(x, right - LABEL_REACH), left + 18),
    y: y + (JOB_SIZE.height * layout.jobScale) / 2,
  }));
  const isTaken = taken.includes(id);
  const isRunning = !useLanded(isTaken, String(isTaken), id) && isTaken && isSettled;
  const aisle = { x: (doors[0]!.x + doors[1]!.x) / 2, y: doors[1]!.y };
  const desk = { x: layout.worker.x, y: layout.worker.y + JOB_SIZE.height * layout.jobScale };
  const move: Move = isRunning
    ? { route: (from, to) => [from, aisle, desk, aisle, to], ms: VISIT_MS }
    : {
        route: (from, to) => (from.x === to.x ? [from, to] : [from, ...doors, to]),
        ms: CROSSING.ms,
        delay: isSettled ? 0 : row * CROSSING.gap,
      };
  return (
    <>
      <Line from={start} to={end} instant {...(id === URGENT ? { tone: 'ink', weight: 3.5 } : { weight: 1 })} />
      <Outline key={other} email={email} side={other} layout={layout} />
      <Job
        name={id}
        {...layout.feet(reading, row)}
        scale={layout.jobScale * (isTaken ? 0.85 : 1)}
        side="right"
        state={isTaken ? 'finished' : id === head && isSettled ? 'ready' : 'waiting'}
        isMarked={id === URGENT}
        detail={isTaken ? `ran ${ordinal(taken.indexOf(id) + 1)}` : <span data-tone={tone}>{describe(email)}</span>}
        move={move}
      />
    </>
  );
}

/** A job's position in the column that it is not in. It appears once the job has landed in the other. */
function Outline({
  email,
  side,
  layout,
}: {
  readonly email: Email;
  readonly side: Reading;
  readonly layout: Layout;
}): ReactNode {
  const { jobScale, feet, door } = layout;
  const row = rowOf(email, side);
  return (
    !useIsUnderway(useEntrance(), email.id) && (
      <div aria-hidden="true">
        <Ghost {...feet(side, row)} scale={jobScale}>
          {ordinal(row + 1)}
        </Ghost>
        <Label x={feet(side, row).x + (JOB_SIZE.width / 2 + 10) * jobScale} y={door(side, row).y - 19}>
          {email.id}
          <br />
          {SCORES[side].describe(email)}
        </Label>
      </div>
    )
  );
}

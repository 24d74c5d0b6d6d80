import { MAIL } from '#emq/keys.ts';
import { fireTime, unpackPrioritized } from '#emq/scores.ts';
import { Actor, Arrow, JOB, Label, Path, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { narrowLayout, slotsIn, wideLayout, type Layout } from './layout.ts';
import { BOARD, displayName, dueLabel, isPaused, READERS, weekTime, type WorkshopState } from './queue.ts';
import { PROMOTABLE, type WorkshopActions } from './scenario.ts';
import { Station } from './Station.tsx';

type Props = DrawingProps<WorkshopState, WorkshopActions>;

/** The queue's keys, in the order a job passes through them. */
export function Route(props: Props): ReactNode {
  const layout = (props.isNarrow ? narrowLayout : wideLayout)(props.width);
  return (
    <>
      <Backdrop {...layout} now={props.frame.state.now} />
      <Scheduled {...props} {...layout} />
      <Ready {...props} {...layout} />
      <Taken {...props} {...layout} />
      <Leaderboard {...props} {...layout} />
    </>
  );
}

function Backdrop({ app, arrows, retry, now }: Layout & { readonly now: number }): ReactNode {
  const [, turn, lastTurn, end] = retry;
  const clock = <b className={app && app.width > 200 ? 'workshop-clock' : undefined}>{weekTime(now)}</b>;
  return (
    <>
      {Object.entries(arrows).map(([name, arrow]) => (
        <Arrow key={name} {...arrow} />
      ))}
      <Path
        d={`M${retry
          .slice(0, -1)
          .map(({ x, y }) => `${x},${y}`)
          .join('L')}`}
        tone="lost"
        dashed
      />
      <Arrow from={lastTurn} to={end} tone="lost" />
      {app ? (
        <>
          <Actor kind="server" name="Mail app" status={clock} {...app} />
          <Label x={(turn.x + lastTurn.x) / 2} y={turn.y - 14} anchor="middle" tone="lost" backdrop>
            retry after a backoff
          </Label>
        </>
      ) : (
        <>
          <Label x={0} y={0} tone="ink">
            {clock}
          </Label>
          <Label x={turn.x - 5} y={end.y + 42} anchor="end" tone="lost">
            retry
          </Label>
        </>
      )}
    </>
  );
}

function Scheduled({
  frame: { keys, state },
  act,
  isNarrow,
  app,
  boxes: { repeat, delayed },
}: Props & Layout): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const isDue = (score: number): boolean => fireTime(score) <= state.now;
  return (
    <>
      <Station
        name={MAIL.repeat}
        title="repeat"
        note="schedules"
        box={repeat}
        slots={slotsIn(repeat, JOB.height)}
        members={keys.sortedSet(MAIL.repeat)}
        card={({ member, score }) => ({
          id: `schedule ${member}`,
          detail: dueLabel(score, state.now),
          look: 'ghost',
          from: app,
        })}
      />
      <Station
        name={MAIL.delayed}
        title="delayed"
        note="by due time"
        tone="due"
        box={delayed}
        slots={slotsIn(delayed, JOB.height).slice(0, PROMOTABLE)}
        members={jobs}
        marks={({ score }) => ({ due: isDue(score) })}
        card={({ member, score }, rank) => ({
          detail: dueLabel(fireTime(score), state.now),
          look: isDue(score) ? 'filled' : undefined,
          from: member.startsWith('repeat:') ? repeat : app,
          press: { label: `Promote ${displayName(member)}`, onPress: () => act('promote', rank) },
        })}
      />
      {jobs.length > 0 && (
        <Label
          x={delayed.x + delayed.width / 2}
          y={isNarrow ? 0 : delayed.y + delayed.height - 26}
          anchor="middle"
          tone="due"
        >
          {delayed.width > 170 ? 'Tap a job to promote it' : 'Tap to promote'}
        </Label>
      )}
    </>
  );
}

function Ready({ frame: { keys }, isNarrow, app, boxes }: Props & Layout): ReactNode {
  const wait = keys.list(MAIL.wait).map((member) => ({ member }));
  // The wait list is served from its right end, and before any prioritised job.
  const isWaitHead = (index: number): boolean => index === wait.length - 1;
  const isPriorityHead = (rank: number): boolean => rank === 0 && wait.length === 0;
  // The head is drawn nearest the worker.
  const slots = (box: Rect): Rect[] => (isNarrow ? slotsIn(box, JOB.height) : slotsIn(box, JOB.height).toReversed());
  return (
    <>
      <Station
        name={MAIL.wait}
        title="wait"
        note="served first"
        tone="ink"
        box={boxes.wait}
        slots={slots(boxes.wait)}
        members={wait}
        reversed
        marks={(_, index) => ({ head: isWaitHead(index) })}
        card={(_, index) => ({ detail: 'no priority', look: isWaitHead(index) ? 'filled' : undefined, from: app })}
      />
      <Station
        name={MAIL.prioritized}
        title="prioritized"
        note="served when wait is empty"
        tone="priority"
        box={boxes.prioritized}
        slots={slots(boxes.prioritized)}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={(_, rank) => ({ head: isPriorityHead(rank) })}
        card={({ score }, rank) => ({
          detail: `priority ${unpackPrioritized(score).tier}`,
          look: isPriorityHead(rank) ? 'filled' : undefined,
          from: app,
        })}
      />
    </>
  );
}

function Taken({ frame: { keys }, isNarrow, boxes }: Props & Layout): ReactNode {
  const active = keys.list(MAIL.active).map((member) => ({ member }));
  const cardHeight = isNarrow ? JOB.compactHeight : JOB.height;
  const statusHeight = isNarrow ? 4 : 26;
  const cardArea = { ...boxes.active, y: boxes.active.y + statusHeight, height: boxes.active.height - statusHeight };
  return (
    <>
      <Worker
        {...boxes.active}
        inline={isNarrow}
        tone={isPaused(keys) ? 'lost' : undefined}
        status={isPaused(keys) ? 'paused' : active.length > 0 ? `${active.length} active` : 'idle'}
      />
      <Station
        name={MAIL.active}
        tone="ink"
        box={cardArea}
        slots={slotsIn(cardArea, cardHeight)}
        members={active}
        marks={() => ({ claimed: true })}
        card={(_, index) => ({ look: index === 0 ? 'filled' : undefined })}
      />
      <Station
        name={MAIL.completed}
        title="completed"
        note="sent"
        tone="success"
        box={boxes.completed}
        slots={slotsIn(boxes.completed, cardHeight)}
        members={keys.sortedSet(MAIL.completed)}
        reversed
      />
      <Station
        name={MAIL.failed}
        title="failed"
        note="after 3 attempts"
        box={boxes.failed}
        slots={slotsIn(boxes.failed, cardHeight)}
        members={keys.sortedSet(MAIL.failed)}
        reversed
        card={() => ({ look: 'crossed', tone: 'lost' })}
      />
    </>
  );
}

function Leaderboard({ frame: { keys }, act, boxes: { board } }: Props & Layout): ReactNode {
  return (
    <Station
      name={BOARD}
      title="Emails opened"
      note="tap to add one"
      box={board}
      slots={slotsIn(board, JOB.compactHeight, board.width / (READERS.length + 1))}
      members={keys.sortedSet(BOARD)}
      reversed
      card={({ member, score }) => {
        const reader = READERS.find((name) => name === member);
        return {
          id: `reader ${member}`,
          name: `${displayName(member)} ${score}`,
          press: reader && { label: `Record an open for ${reader}`, onPress: () => act('open', reader) },
        };
      }}
    />
  );
}

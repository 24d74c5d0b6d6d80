import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { Arrow, JOB, Label, Path, priorityTone, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { MailApp, QueueWorker } from './Actors.tsx';
import { CARD_HEIGHT, narrowLayout, slotsIn, wideLayout, type Layout, type Revealed } from './layout.ts';
import { BOARD, displayName, dueLabel, jobsOf, READERS, type WorkshopState } from './queue.ts';
import { PROMOTABLE, type WorkshopActions } from './scenario.ts';
import { Station } from './Station.tsx';

type Props = DrawingProps<WorkshopState, WorkshopActions>;
type PartProps = Props & Layout & { readonly shown: Revealed };

function revealedIn({ keys }: Props['frame']): Revealed {
  return {
    repeat: keys.sortedSet(MAIL.repeat).length > 0,
    board: jobsOf(keys, 'completed').length > 0 || keys.sortedSet(BOARD).some(({ score }) => score !== 0),
    failed: jobsOf(keys, 'failed').length > 0,
  };
}

/** The queue's keys, in the order a job passes through them. */
export function Route(props: Props): ReactNode {
  const shown = revealedIn(props.frame);
  const parts = { ...props, ...(props.isNarrow ? narrowLayout : wideLayout)(props.width, shown), shown };
  return (
    <>
      {Object.entries(parts.arrows).map(([name, arrow]) => (
        <Arrow key={name} {...arrow} />
      ))}
      <RetryPath {...parts} />
      <MailApp {...parts} />
      <Scheduled {...parts} />
      <Ready {...parts} />
      <QueueWorker {...parts} />
      <Finished {...parts} />
      <Leaderboard {...parts} />
    </>
  );
}

function RetryPath({ frame, retry, isNarrow }: PartProps): ReactNode {
  const [start, turn, lastTurn, end] = retry;
  const tone = frame.state.hasFailed ? 'lost' : 'muted';
  return (
    <>
      <Path d={`M${[start, turn, lastTurn].map(({ x, y }) => `${x},${y}`).join('L')}`} tone={tone} dashed />
      <Arrow from={lastTurn} to={end} tone={tone} />
      {isNarrow ? (
        <Label x={turn.x - 5} y={end.y + 35} anchor="end" tone={tone}>
          retry
        </Label>
      ) : (
        <Label x={(turn.x + lastTurn.x) / 2} y={turn.y - 10} anchor="middle" tone={tone} backdrop>
          a failed job retries after a backoff
        </Label>
      )}
    </>
  );
}

function Scheduled({
  frame: { keys, state },
  act,
  isNarrow,
  shown,
  boxes: { app, repeat, delayed },
}: PartProps): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const isDue = (score: number): boolean => fireTime(score) <= state.now;
  return (
    <>
      <Station
        name={MAIL.repeat}
        title="repeat"
        note="schedules"
        isHidden={!shown.repeat}
        box={repeat}
        slots={slotsIn(repeat, CARD_HEIGHT)}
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
        note={jobs.length > 0 ? '' : 'by due time'}
        tone="due"
        box={delayed}
        slots={slotsIn(delayed, CARD_HEIGHT).slice(0, PROMOTABLE)}
        members={jobs}
        marks={({ score }) => ({ due: isDue(score) })}
        card={({ member, score }, rank) => ({
          detail: dueLabel(fireTime(score), state.now),
          look: isDue(score) ? 'filled' : undefined,
          from: member.startsWith('repeat:') ? repeat : app,
          press: { label: `Promote ${displayName(member)}`, onPress: () => act('promote', rank) },
        })}
      />
      {jobs.length > 0 && !isNarrow && (
        <Label x={delayed.x + delayed.width / 2} y={delayed.y + delayed.height - 26} anchor="middle" tone="due">
          Tap to promote
        </Label>
      )}
    </>
  );
}

function Ready({ frame: { keys }, isNarrow, boxes }: PartProps): ReactNode {
  const wait = keys.list(MAIL.wait).map((member) => ({ member }));
  // The wait list is served from its right end, and before any prioritised job.
  const isWaitHead = (index: number): boolean => index === wait.length - 1;
  const isPriorityHead = (rank: number): boolean => rank === 0 && wait.length === 0;
  // The head is drawn nearest the worker.
  const slots = (box: Rect): Rect[] =>
    slotsIn(box, CARD_HEIGHT).toSorted((a, b) => a.y - b.y || (isNarrow ? a.x - b.x : b.x - a.x));
  return (
    <>
      <Station
        name={MAIL.wait}
        title="wait"
        note={isNarrow ? 'first' : 'served first'}
        tone="ink"
        box={boxes.wait}
        slots={slots(boxes.wait)}
        members={wait}
        reversed
        marks={(_, index) => ({ head: isWaitHead(index) })}
        card={(_, index) => ({
          detail: 'no priority',
          look: isWaitHead(index) ? 'filled' : undefined,
          from: boxes.app,
        })}
      />
      <Station
        name={MAIL.prioritized}
        title="prioritized"
        note={boxes.prioritized.width < 290 ? 'served second' : 'served when wait is empty'}
        tone="priority"
        box={boxes.prioritized}
        slots={slots(boxes.prioritized)}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={(_, rank) => ({ head: isPriorityHead(rank) })}
        card={({ score }, rank) => ({
          detail: `priority ${unpackPrioritized(score).tier}`,
          look: isPriorityHead(rank) ? 'filled' : undefined,
          tone: priorityTone(unpackPrioritized(score).tier),
          from: boxes.app,
        })}
      />
    </>
  );
}

function Finished({ frame: { keys }, isNarrow, boxes, shown }: PartProps): ReactNode {
  const cardHeight = isNarrow ? JOB.compactHeight : CARD_HEIGHT;
  return (
    <>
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
        tone="lost"
        isHidden={!shown.failed}
        box={boxes.failed}
        slots={slotsIn(boxes.failed, cardHeight)}
        members={keys.sortedSet(MAIL.failed)}
        reversed
        card={() => ({ look: 'crossed', tone: 'lost' })}
      />
    </>
  );
}

function Leaderboard({ frame: { keys }, act, shown, boxes: { board } }: PartProps): ReactNode {
  return (
    <Station
      name={BOARD}
      title="Emails opened"
      isHidden={!shown.board}
      box={board}
      slots={slotsIn(board, JOB.compactHeight, board.width / (READERS.length + 1))}
      members={keys.sortedSet(BOARD)}
      reversed
      card={({ member, score }) => {
        const reader = READERS.find((name) => name === member);
        return {
          id: `reader ${member}`,
          name: `${displayName(member)} ${score}`,
          press: reader && { label: `Record an open for ${reader}`, icon: 'add', onPress: () => act('open', reader) },
        };
      }}
    />
  );
}

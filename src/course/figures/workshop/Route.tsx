import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { Arrow, Label, Lane, Path, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { MailApp, QueueWorker } from './Actors.tsx';
import { narrowLayout, slotsIn, wideLayout, type Layout, type Revealed } from './layout.ts';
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

function RetryPath({ frame, retry }: PartProps): ReactNode {
  const [start, turn, lastTurn, end] = retry;
  const tone = frame.state.hasFailed ? 'lost' : 'muted';
  return (
    <>
      <Path d={`M${[start, turn, lastTurn].map(({ x, y }) => `${x},${y}`).join('L')}`} tone={tone} dashed />
      <Arrow from={lastTurn} to={end} tone={tone} />
      {turn.y === lastTurn.y ? (
        <Label x={(turn.x + lastTurn.x) / 2} y={turn.y - 10} anchor="middle" tone={tone} backdrop>
          a failed job retries after a backoff
        </Label>
      ) : (
        <Label x={turn.x - 5} y={start.y - 56} anchor="end" tone={tone}>
          retry
        </Label>
      )}
    </>
  );
}

function Scheduled({
  frame: { keys, state },
  act,
  cards,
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
        notes={['schedules']}
        isHidden={!shown.repeat}
        box={repeat}
        slots={slotsIn(repeat, cards.full)}
        members={keys.sortedSet(MAIL.repeat)}
        card={({ member, score }) => ({
          id: `schedule ${member}`,
          detail: dueLabel(score, state.now),
          state: 'absent',
          from: app,
        })}
      />
      <Station
        name={MAIL.delayed}
        title="delayed"
        notes={jobs.length > 0 ? [] : ['by due time']}
        tone="due"
        box={delayed}
        slots={slotsIn(delayed, cards.full).slice(0, PROMOTABLE)}
        members={jobs}
        marks={({ score }) => ({ due: isDue(score) })}
        card={({ member, score }, rank) => ({
          detail: dueLabel(fireTime(score), state.now),
          state: isDue(score) ? 'due' : 'waiting',
          from: member.startsWith('repeat:') ? repeat : app,
          press: { label: `Promote ${displayName(member)}`, onPress: () => act('promote', rank) },
        })}
      />
      {jobs.length > 0 && delayed.height > 4 * cards.full && (
        <Label x={delayed.x + delayed.width / 2} y={delayed.y + delayed.height - 26} anchor="middle" tone="due">
          Tap to promote
        </Label>
      )}
    </>
  );
}

function Ready({ frame: { keys }, boxes, cards }: PartProps): ReactNode {
  const wait = keys.list(MAIL.wait).map((member) => ({ member }));
  // The wait list is served from its right end, and before any prioritised job.
  const isWaitHead = (index: number): boolean => index === wait.length - 1;
  const isPriorityHead = (rank: number): boolean => rank === 0 && wait.length === 0;
  const { ready } = boxes;
  const isBesideWorker = ready.y === boxes.active.y;
  // The head is drawn nearest the worker.
  const slots = (box: Rect): Rect[] => slotsIn(box, cards.full).toSorted((a, b) => (isBesideWorker ? b.x - a.x : 0));
  return (
    <>
      <Lane {...ready} label={isBesideWorker && 'Ready to run'} />
      <Station
        name={MAIL.wait}
        title="wait"
        notes={['served first', 'first']}
        box={boxes.wait}
        slots={slots(boxes.wait)}
        members={wait}
        reversed
        marks={(_, index) => ({ head: isWaitHead(index) })}
        card={(_, index) => ({ detail: 'no priority', isMarked: isWaitHead(index), from: boxes.app })}
      />
      <Station
        name={MAIL.prioritized}
        title="prioritized"
        notes={['served when wait is empty', 'served second']}
        tone="priority"
        box={boxes.prioritized}
        slots={slots(boxes.prioritized)}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={(_, rank) => ({ head: isPriorityHead(rank) })}
        card={({ score }, rank) => ({
          detail: <b data-tone="priority">priority {unpackPrioritized(score).tier}</b>,
          isMarked: isPriorityHead(rank),
          from: boxes.app,
        })}
      />
    </>
  );
}

function Finished({ frame: { keys }, boxes, cards, shown }: PartProps): ReactNode {
  return (
    <>
      <Station
        name={MAIL.completed}
        title="completed"
        notes={['sent']}
        tone="success"
        box={boxes.completed}
        slots={slotsIn(boxes.completed, cards.compact)}
        members={keys.sortedSet(MAIL.completed)}
        reversed
        card={() => ({ state: 'finished' })}
      />
      <Station
        name={MAIL.failed}
        title="failed"
        notes={['after 3 attempts']}
        tone="lost"
        isHidden={!shown.failed}
        box={boxes.failed}
        slots={slotsIn(boxes.failed, cards.compact)}
        members={keys.sortedSet(MAIL.failed)}
        reversed
        card={() => ({ state: 'lost' })}
      />
    </>
  );
}

function Leaderboard({ frame: { keys }, act, shown, cards, boxes: { board } }: PartProps): ReactNode {
  return (
    <Station
      name={BOARD}
      title="Emails opened"
      isHidden={!shown.board}
      box={board}
      slots={slotsIn(board, cards.compact, board.width / (READERS.length + 1))}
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

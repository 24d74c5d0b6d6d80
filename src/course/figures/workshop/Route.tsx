import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { Arrow, Path, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { MailApp, QueueWorker } from './Actors.tsx';
import { ENVELOPE_HEIGHT, narrowLayout, slotsIn, wideLayout, type Layout, type Revealed } from './layout.ts';
import { BOARD, displayName, dueLabel, jobsOf, READERS, type WorkshopState } from './queue.ts';
import { PROMOTABLE, type WorkshopActions } from './scenario.ts';
import { Station } from './Station.tsx';

type Props = DrawingProps<WorkshopState, WorkshopActions>;
type PartProps = Props & Layout & { readonly shown: Revealed };

function revealedIn({ keys, state }: Props['frame']): Revealed {
  const prioritized = jobsOf(keys, 'prioritized').length;
  return {
    // One ready key is always drawn, so that the route has no gap.
    wait: jobsOf(keys, 'wait').length || (prioritized > 0 ? 0 : 1),
    prioritized,
    outcomes:
      state.hasFailed || (['active', 'completed', 'failed'] as const).some((part) => jobsOf(keys, part).length > 0),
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
      {shown.outcomes && <RetryPath {...parts} />}
      <MailApp {...parts} />
      <Scheduled {...parts} />
      <Ready {...parts} />
      <QueueWorker {...parts} />
      <Finished {...parts} />
      <Leaderboard {...parts} />
    </>
  );
}

function RetryPath({ frame, retry: { from, corners, to } }: PartProps): ReactNode {
  const tone = frame.state.hasFailed ? 'lost' : 'muted';
  return (
    <>
      <Path d={`M${[from, ...corners].map(({ x, y }) => `${x},${y}`).join('L')}`} tone={tone} dashed instant />
      <Arrow from={corners.at(-1) ?? from} to={to} tone={tone} dashed />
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
        isHidden={!shown.repeat}
        box={repeat}
        slots={slotsIn(repeat, cards.full, 1)}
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
        tone="due"
        box={delayed}
        slots={slotsIn(delayed, cards.full, jobs.length)}
        members={jobs}
        marks={({ score }) => ({ due: isDue(score) })}
        card={({ member, score }, rank) => ({
          detail: dueLabel(fireTime(score), state.now),
          state: isDue(score) ? 'due' : 'waiting',
          from: member.startsWith('repeat:') ? repeat : app,
          press:
            rank < PROMOTABLE
              ? { label: `Promote ${displayName(member)}`, onPress: () => act('promote', rank) }
              : undefined,
        })}
      />
    </>
  );
}

function Ready({ frame: { keys }, boxes, cards, shown }: PartProps): ReactNode {
  const wait = keys.list(MAIL.wait).map((member) => ({ member }));
  // The wait list is served from its right end, and before any prioritised job.
  const isWaitHead = (index: number): boolean => index === wait.length - 1;
  const isPriorityHead = (rank: number): boolean => rank === 0 && wait.length === 0;
  const isBesideWorker = boxes.ready.x < boxes.active.x;
  // The head is drawn nearest the worker.
  function slots(box: Rect, count: number): Rect[] {
    const large = slotsIn(box, ENVELOPE_HEIGHT, count);
    const fitting = large.length >= count ? large : slotsIn(box, cards.full, count);
    return fitting.toSorted((a, b) => (isBesideWorker ? b.x - a.x : 0));
  }
  return (
    <>
      <Station
        name={MAIL.wait}
        title="wait"
        box={boxes.wait}
        isHidden={shown.wait === 0}
        slots={slots(boxes.wait, shown.wait)}
        members={wait}
        reversed
        marks={(_, index) => ({ head: isWaitHead(index) })}
        card={(_, index) => ({ detail: 'no priority', isMarked: isWaitHead(index), from: boxes.app })}
      />
      <Station
        name={MAIL.prioritized}
        title="prioritized"
        tone="priority"
        box={boxes.prioritized}
        isHidden={shown.prioritized === 0}
        slots={slots(boxes.prioritized, shown.prioritized)}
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
        tone="success"
        box={boxes.completed}
        isHidden={!shown.outcomes}
        slots={slotsIn(boxes.completed, cards.compact, jobsOf(keys, 'completed').length)}
        members={keys.sortedSet(MAIL.completed)}
        reversed
        card={() => ({ state: 'finished' })}
      />
      <Station
        name={MAIL.failed}
        title="failed"
        tone="lost"
        isHidden={!shown.failed}
        box={boxes.failed}
        slots={slotsIn(boxes.failed, cards.compact, 1)}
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
      slots={slotsIn(board, cards.compact, READERS.length, board.width / (READERS.length + 1))}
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

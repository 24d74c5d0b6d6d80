import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { Frame } from '#engine/replay/index.ts';
import { KeyList } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { BOARD, dueLabel, isPaused, weekTime, type WorkshopState } from './queue.ts';

/** The time and every key, for screen readers. */
export function Keys({ keys, state: { now } }: Pick<Frame<WorkshopState>, 'keys' | 'state'>): ReactNode {
  const wait = keys.list(MAIL.wait);
  return (
    <>
      <p className="visually-hidden">
        The clock shows {weekTime(now)}.{isPaused(keys) && ' The queue is paused.'}
      </p>
      <KeyList
        name={MAIL.repeat}
        members={keys.sortedSet(MAIL.repeat)}
        describe={({ score }) => dueLabel(score, now)}
      />
      <KeyList
        name={MAIL.delayed}
        members={keys.sortedSet(MAIL.delayed)}
        marks={({ score }) => ({ due: fireTime(score) <= now })}
        describe={({ score }) => (fireTime(score) > now ? dueLabel(fireTime(score), now) : undefined)}
      />
      <KeyList name={MAIL.wait} members={wait} marks={(_, index) => ({ head: index === wait.length - 1 })} />
      <KeyList
        name={MAIL.prioritized}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={(_, rank) => ({ head: rank === 0 && wait.length === 0 })}
        describe={({ score }) => `priority ${unpackPrioritized(score).tier}`}
      />
      <KeyList name={MAIL.active} members={keys.list(MAIL.active)} marks={() => ({ claimed: true })} />
      <KeyList name={MAIL.completed} members={keys.sortedSet(MAIL.completed)} />
      <KeyList name={MAIL.failed} members={keys.sortedSet(MAIL.failed)} />
      <KeyList name={BOARD} members={keys.sortedSet(BOARD)} describe={({ score }) => `${score} opened`} />
    </>
  );
}

import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Actor, Item, Path, Slot, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import type { Layout, Revealed } from './layout.ts';
import { isAdded, isPaused, MAILS, weekTime, type WorkshopState } from './queue.ts';
import type { WorkshopActions } from './scenario.ts';
import { Station } from './Station.tsx';

type Props = DrawingProps<WorkshopState, WorkshopActions> & Layout & { readonly shown: Revealed };

const WORKER_ACTIONS = [
  ['take', 'Take next job'],
  ['finish', 'Complete'],
  ['fail', 'Fail'],
] as const;

/** The producer, with the clock and an envelope for each email still to add, if there is room. */
export function MailApp({ frame: { keys, state }, boxes: { app } }: Props): ReactNode {
  const clock = <b className="workshop-clock">{weekTime(state.now)}</b>;
  const [x, y] = [app.x + app.width - 26, app.y + app.height - 23];
  const outbox = MAILS.filter((id) => !isAdded(keys, id)).map(
    (_, index) => `M${x - 22 * index},${y}h18v13h-18zl9,7l9,-7`,
  );
  return (
    <>
      <Actor kind="producer" name="Mail app" status={clock} inline={app.height < 40} {...app} />
      {(app.height > 90 || app.width > 340) && <Path d={outbox.join('')} weight={1.2} instant />}
    </>
  );
}

/** The worker, with its latest job and the buttons that run it. */
export function QueueWorker({ frame: { keys }, act, shown, boxes, activeSlot, workerButton }: Props): ReactNode {
  const active = keys.list(MAIL.active).map((member) => ({ member }));
  const [mood, status] = isPaused(keys)
    ? (['asleep', 'paused'] as const)
    : active.length > 0
      ? (['busy', count(active.length, 'job')] as const)
      : (['awake', 'idle'] as const);
  return (
    <>
      <Worker {...boxes.active} mood={mood} status={status} />
      <Slot {...activeSlot} />
      <Station
        name={MAIL.active}
        box={boxes.active}
        slots={[activeSlot]}
        members={active}
        marks={() => ({ claimed: true })}
        card={() => ({ state: 'running' })}
      />
      {WORKER_ACTIONS.slice(0, shown.outcomes ? undefined : 1).map(([action, label], index) => (
        <Item key={action} className="workshop-button" instant {...workerButton(index)}>
          <Button disabled={action !== 'take' && active.length === 0} onClick={() => act(action)}>
            {label}
          </Button>
        </Item>
      ))}
    </>
  );
}

import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Actor, Item, Job, Label, Slot, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import type { Layout } from './layout.ts';
import { isAdded, isPaused, MAILS, weekTime, type WorkshopState } from './queue.ts';
import type { WorkshopActions } from './scenario.ts';
import { Station } from './Station.tsx';

type Props = DrawingProps<WorkshopState, WorkshopActions> & Layout;

const OUTBOX_PITCH = 104;
const WORKER_ACTIONS = [
  ['take', 'Take next job'],
  ['finish', 'Complete'],
  ['fail', 'Fail'],
] as const;

/** The producer, with the clock and as many of the emails still to add as fit. */
export function MailApp({ frame: { keys, state }, isNarrow, cards, boxes: { app } }: Props): ReactNode {
  const x = app.x + (isNarrow ? 136 : 208);
  const y = app.y + app.height - cards.compact - 7;
  const room = Math.max(Math.floor((app.x + app.width - x) / OUTBOX_PITCH), 0);
  const outbox = MAILS.filter((id) => !isAdded(keys, id));
  return (
    <>
      <Actor
        kind="producer"
        name="Mail app"
        status={<b className="workshop-clock">{weekTime(state.now)}</b>}
        {...app}
      />
      {room > 0 && outbox.length > 0 && (
        <Label x={x} y={y - 20}>
          {count(outbox.length, 'email')} to add
        </Label>
      )}
      {room > 0 && outbox.length > room && (
        <Label x={app.x + app.width - 8} y={y - 20} anchor="end" tone="ink" strong>
          +{outbox.length - room}
        </Label>
      )}
      {outbox.slice(0, room).map((id, index) => (
        <Job
          key={id}
          id={id}
          name={id}
          state="absent"
          x={x + index * OUTBOX_PITCH}
          y={y}
          width={OUTBOX_PITCH - 6}
          height={cards.compact}
        />
      ))}
    </>
  );
}

/** The worker, with its latest job and the buttons that run it. */
export function QueueWorker({ frame: { keys }, act, boxes, activeSlot, workerButton }: Props): ReactNode {
  const active = keys.list(MAIL.active).map((member) => ({ member }));
  const [mood, status] = isPaused(keys)
    ? (['asleep', 'paused'] as const)
    : active.length > 0
      ? (['busy', count(active.length, 'job')] as const)
      : (['awake', 'idle'] as const);
  return (
    <>
      <Worker {...boxes.active} mood={mood} status={status} inline={boxes.active.height < boxes.active.width} />
      <Slot {...activeSlot} />
      <Station
        name={MAIL.active}
        box={boxes.active}
        slots={[activeSlot]}
        members={active}
        marks={() => ({ claimed: true })}
        card={() => ({ state: 'running' })}
      />
      {WORKER_ACTIONS.map(([action, label], index) => (
        <Item key={action} className="workshop-button" instant {...workerButton(index)}>
          <Button disabled={action !== 'take' && active.length === 0} onClick={() => act(action)}>
            {label}
          </Button>
        </Item>
      ))}
    </>
  );
}

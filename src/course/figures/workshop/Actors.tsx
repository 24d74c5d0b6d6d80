import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Actor, Item, Job, JOB, Label, Slot, Worker } from '#ui/drawing/index.ts';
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
export function MailApp({ frame: { keys, state }, isNarrow, boxes: { app } }: Props): ReactNode {
  const x = app.x + (isNarrow ? 128 : 172);
  const y = app.y + app.height - JOB.compactHeight - (isNarrow ? 7 : 12);
  const room = Math.max(Math.floor((app.x + app.width - x) / OUTBOX_PITCH), 0);
  const outbox = MAILS.filter((id) => !isAdded(keys, id));
  return (
    <>
      <Actor kind="server" name="Mail app" status={<b className="workshop-clock">{weekTime(state.now)}</b>} {...app} />
      {room > 0 && outbox.length > 0 && (
        <Label x={x} y={y - 22}>
          {count(outbox.length, 'email')} to add
        </Label>
      )}
      {room > 0 && outbox.length > room && (
        <Label x={app.x + app.width - 8} y={y - 22} anchor="end" tone="ink" strong>
          +{outbox.length - room}
        </Label>
      )}
      {outbox.slice(0, room).map((id, index) => (
        <Job
          key={id}
          id={id}
          name={id}
          look="ghost"
          tone="ink"
          x={x + index * OUTBOX_PITCH}
          y={y}
          width={OUTBOX_PITCH - 6}
        />
      ))}
    </>
  );
}

/** The worker, with its latest job and the buttons that run it. */
export function QueueWorker({ frame: { keys }, act, boxes, activeSlots, workerButton }: Props): ReactNode {
  const active = keys.list(MAIL.active).map((member) => ({ member }));
  const status = active.length > 1 && `+${active.length - 1}`;
  return (
    <>
      <Worker {...boxes.active} name={isPaused(keys) ? 'Paused' : 'Worker'} status={status} inline />
      <Slot {...activeSlots[0]!} />
      <Station
        name={MAIL.active}
        tone="ink"
        box={boxes.active}
        slots={activeSlots}
        members={active}
        marks={() => ({ claimed: true })}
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

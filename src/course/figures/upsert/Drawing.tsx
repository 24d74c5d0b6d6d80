import { dueBound, MAIL } from '#engine/queue/index.ts';
import {
  Ground,
  hop,
  Job,
  Machine,
  Nameplate,
  stateWhileWaiting,
  Tray,
  useChange,
  useLanded,
  type JobLook,
  type Move,
} from '#ui/drawing/cast/index.ts';
import { anchor, KeyList } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { hourAndMinute, slotOf } from '../shared/data/hours.ts';
import { BootRow } from './BootRow.tsx';
import { BusyWorker, onWorker } from './BusyWorker.tsx';
import { Inboxes } from './Inboxes.tsx';
import { layOut, ROWS } from './layout.ts';
import { rowsOf, type Row } from './rows.ts';
import { hasLostRun, isComparing, type UpsertActions, type UpsertState } from './scenario.ts';
import { Timeline } from './Timeline.tsx';

const TOSS: Move = { route: hop(6), ms: 500 };

/**
 * Each server wakes and sends a job to either side. With `add`, the duplicates pile up and upset the customer, while an
 * upsert leaves only the outline of the previous job. In a later deploy, a boot deletes a job that was already due.
 */
export function Drawing(props: DrawingProps<UpsertState, UpsertActions>): ReactNode {
  const { keys, state } = props.frame;
  const hasAdds = isComparing(state);
  const layout = layOut(props, hasAdds);
  const { servers, upserts, aside, jobAt, serverAt, job: scale } = layout;
  const delayed = keys.sortedSet(MAIL.delayed);
  const [waiting, active] = [keys.list(MAIL.wait), keys.list(MAIL.active)];
  const pending = [...delayed.map(({ member }) => member), ...waiting].map(slotOf);
  const rows = rowsOf(state.history, pending, ROWS);
  const lost = state.history.filter(hasLostRun).map(({ replaced }) => replaced!);
  const hidden = state.history.length - rows.length;
  const landedAdds = useLanded(state.added.length);
  const isDuplicate = (row: number): boolean => row > 0 && row < landedAdds;
  const isCut = useChange(hasAdds, `${hasAdds} ${state.history.length}`)?.earlier === !hasAdds;
  const fromServer = (row: number): Move => ({
    ...TOSS,
    isCut,
    from: { ...serverAt(row), scale: scale / 2, opacity: 0 },
  });

  function lookOf({ slot, fate }: Row): Pick<JobLook, 'state' | 'detail'> {
    const time = hourAndMinute(slot);
    if (fate === 'lost') return { state: 'lost', detail: <b data-tone="lost">{time} lost</b> };
    if (waiting.some((id) => slotOf(id) === slot)) return { state: 'ready', detail: 'in wait' };
    return { state: stateWhileWaiting(state.now - slot), detail: `${slot <= state.now ? 'due' : 'for'} ${time}` };
  }
  const digest = { name: 'digest', side: 'right', scale } as const;
  const jobs = [
    ...rows.map(
      (entry, row) =>
        (entry.fate === 'pending' || entry.fate === 'lost') && (
          <Job key={entry.index} {...digest} {...jobAt(upserts, row)} {...lookOf(entry)} move={fromServer(row)} />
        ),
    ),
    ...active
      .map(slotOf)
      .map((slot) => (
        <Job
          key={rows.findLast((entry) => entry.slot === slot && entry.fate === 'taken')?.index ?? slot}
          name="digest"
          {...onWorker(layout)}
          state="ready"
          detail={`for ${hourAndMinute(slot)}`}
          move={TOSS}
        />
      )),
    ...range(hasAdds ? state.added.length : 0).map((row) => (
      <Job
        key={`added ${row}`}
        {...digest}
        {...jobAt(aside, row)}
        side="left"
        state={isDuplicate(row) ? 'late' : 'waiting'}
        detail={isDuplicate(row) ? <b data-tone="lost">duplicate</b> : `for ${hourAndMinute(state.added[row]!)}`}
        move={fromServer(row)}
      />
    )),
  ];

  return (
    <>
      <Ground y={layout.floor} />
      <Tray {...upserts} />
      <Nameplate {...anchor(upserts, 'top', -4)} name="With upsert">
        replaces a job
      </Nameplate>
      <Nameplate {...anchor(servers, 'top', -4)} name="Servers">
        {hidden > 0 ? `+${hidden} earlier` : 'boot in turn'}
      </Nameplate>
      {hasAdds ? (
        <>
          <Tray {...aside} />
          <Nameplate {...anchor(aside, 'top', -4)} name="With add">
            adds a job
          </Nameplate>
          <Inboxes {...layout} added={state.added.length} pending={pending.length} />
        </>
      ) : (
        <>
          <BusyWorker {...props} layout={layout} lost={lost.at(-1)} />
          <Timeline {...props} floor={layout.floor} pending={pending} lost={lost} />
        </>
      )}
      {range(rows.length, ROWS).map((row) => (
        <Machine key={row} kind="producer" mood="asleep" {...serverAt(row)} scale={layout.server} />
      ))}
      {rows.map((entry, row) => (
        <BootRow key={`${hasAdds} ${entry.index}`} {...layout} rows={rows} row={row} hasPlainAdd={hasAdds} />
      ))}
      {jobs}
      <KeyList name={MAIL.repeat} members={keys.sortedSet(MAIL.repeat)} />
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(state.now) })} />
      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })} />
    </>
  );
}

import { dueBound, MAIL } from '#engine/queue/index.ts';
import { Actor, anchor, Arrow, inset, Job, KeyList, Label, Lane, Slot, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { hourAndMinute, slotOf } from '../shared/data/hours.ts';
import { BusyWorker } from './BusyWorker.tsx';
import { Comparison } from './Comparison.tsx';
import { column, ROWS } from './layout.ts';
import { rowsOf, type Row } from './rows.ts';
import { hasLostRun, isComparing, type UpsertActions, type UpsertState } from './scenario.ts';
import { Timeline } from './Timeline.tsx';

const SERVER_HEIGHT = 36;

/** One row for each job that was created, beside the server that created it. */
export function Drawing(props: DrawingProps<UpsertState, UpsertActions>): ReactNode {
  const { keys, state } = props.frame;
  const first = isComparing(state) ? 1 : 0;
  const servers = column(props, first);
  const jobs = column(props, first + 1);
  const delayed = keys.sortedSet(MAIL.delayed);
  const waiting = keys.list(MAIL.wait);
  const pending = [...delayed.map(({ member }) => member), ...waiting].map(slotOf);
  const rows = rowsOf(state.history, pending, ROWS);
  const lost = state.history.filter(hasLostRun).map(({ replaced }) => replaced!);
  const hidden = state.history.length - rows.length;
  const drawPending = (id: string, note?: string): ReactNode => {
    const row = rows.findIndex(({ slot, fate }) => slot === slotOf(id) && fate === 'pending');
    const isDue = slotOf(id) <= state.now;
    const detail = note ?? `${isDue ? 'due' : 'for'} ${hourAndMinute(slotOf(id))}`;
    return (
      row >= 0 && <Job name="digest" detail={detail} state={isDue ? 'due' : 'waiting'} isMarked {...jobs.card(row)} />
    );
  };

  return (
    <>
      <Lane {...jobs.box} />
      <Label {...anchor(jobs.box, 'top', -6)} anchor="middle" tone="ink">
        <b>With upsert</b>
        <br />
        replaces a job
      </Label>
      <Label {...anchor(servers.box, 'top', -6)} anchor="middle" tone="ink">
        <b>Servers</b>
        <br />
        {hidden > 0 ? `+${hidden} earlier` : 'boot in turn'}
      </Label>
      {isComparing(state) ? (
        <Comparison {...props} pending={pending.length} />
      ) : (
        <>
          <BusyWorker {...props} lost={lost.at(-1)} />
          <Timeline {...props} pending={pending} lost={lost} />
        </>
      )}
      {range(rows.length, ROWS).map((row) => (
        <Slot key={row} {...servers.card(row, SERVER_HEIGHT)} />
      ))}
      {rows.map((entry, row) => {
        // The worker's face is wider than a server's icon.
        const box = inset(servers.card(row, SERVER_HEIGHT), entry.server ? 0 : -6, 0);
        const time = hourAndMinute(entry.time);
        const isLatest = row === rows.length - 1;
        const isCulprit = hasLostRun(entry);
        const name = entry.server ? `Server ${entry.server}` : 'Worker';
        const hasRoom = box.width > 150;
        const label = hasRoom ? { name, status: time } : { name: time };
        const tone = isCulprit ? 'lost' : isLatest ? 'ink' : undefined;
        return (
          <Fragment key={entry.index}>
            {entry.server ? (
              <Actor kind="producer" {...label} {...box} tone={tone} inline />
            ) : (
              <Worker {...label} {...box} tone={tone} inline />
            )}
            <Arrow
              from={anchor(box, 'right', 2)}
              to={anchor(jobs.card(row), 'left', 5)}
              tone={entry.fate === 'pending' ? 'due' : 'muted'}
              weight={entry.fate === 'pending' ? 2.5 : 1.5}
            />
            {isCulprit && rows[row - 1]?.fate === 'lost' && (
              <Arrow
                from={{ x: box.x + box.width, y: box.y + 6 }}
                to={{ x: jobs.card(row).x - 2, y: jobs.card(row).y - 14 }}
                tone="lost"
                weight={2.5}
              />
            )}
            {entry.fate !== 'pending' && <PastJob row={entry} card={jobs.card(row)} />}
          </Fragment>
        );
      })}
      <KeyList name={MAIL.repeat} members={keys.sortedSet(MAIL.repeat)} />
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(state.now) })}>
        {({ member }) => drawPending(member)}
      </KeyList>
      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })}>
        {(id) => drawPending(id, 'in wait')}
      </KeyList>
    </>
  );
}

/** A job that is gone leaves an empty slot, unless it was lost. */
function PastJob({ row: { fate, slot }, card }: { readonly row: Row; readonly card: Rect }): ReactNode {
  if (fate === 'lost') return <Job name="digest" detail={`${hourAndMinute(slot)} lost`} state="lost" {...card} />;
  return (
    <>
      <Slot {...card} />
      <Label {...anchor(card, 'top', -12)} anchor="middle">
        {fate}
      </Label>
    </>
  );
}

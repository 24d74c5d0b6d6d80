import { dueBound, MAIL } from '#engine/queue/index.ts';
import { formatTime } from '#lib/time.ts';
import { Ground, Job, stateWhileWaiting, type JobLook } from '#ui/drawing/cast/index.ts';
import { KeyList } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { slotOf } from '../shared/data/hours.ts';
import { Boots, TOSS, tossFrom } from '../shared/drawings/boots/Boots.tsx';
import { BusyWorker, onWorker } from './BusyWorker.tsx';
import { layOut, ROWS } from '../shared/drawings/boots/layout.ts';
import { rowsOf, type Row } from '../shared/drawings/boots/rows.ts';
import { hasLostRun } from '../shared/scenarios/declare-digest.ts';
import type { UpsertActions, UpsertState } from './scenario.ts';
import { Timeline } from './Timeline.tsx';

/** A job is overdue because the worker is busy. A server wakes and sends a job for the next hour, and the overdue one is lost. */
export function Drawing(props: DrawingProps<UpsertState, UpsertActions>): ReactNode {
  const { keys, state } = props.frame;
  const layout = layOut(props, false);
  const { upserts, jobAt, job: scale } = layout;
  const delayed = keys.sortedSet(MAIL.delayed);
  const [waiting, active] = [keys.list(MAIL.wait), keys.list(MAIL.active)];
  const pending = [...delayed.map(({ member }) => member), ...waiting].map(slotOf);
  const rows = rowsOf(state.history, pending, ROWS);
  const lost = state.history.filter(hasLostRun).map(({ replaced }) => replaced!);

  function lookOf({ slot, fate }: Row): Pick<JobLook, 'state' | 'detail'> {
    const time = formatTime(slot, 'minute');
    if (fate === 'lost') return { state: 'lost', detail: <b data-tone="lost">{time} lost</b> };
    if (waiting.some((id) => slotOf(id) === slot)) return { state: 'ready', detail: 'in wait' };
    return { state: stateWhileWaiting(state.now - slot), detail: `${slot <= state.now ? 'due' : 'for'} ${time}` };
  }
  const digest = { name: 'digest', side: 'right', scale } as const;
  const fromWorker = { ...TOSS, from: { ...onWorker(layout), scale: scale / 2, opacity: 0 } };
  const jobs = [
    ...rows.map(
      (entry, row) =>
        (entry.fate === 'pending' || entry.fate === 'lost') && (
          <Job
            key={entry.index}
            {...digest}
            {...jobAt(upserts, row)}
            {...lookOf(entry)}
            move={entry.server ? tossFrom(row, layout) : fromWorker}
          />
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
          detail={`for ${formatTime(slot, 'minute')}`}
          move={TOSS}
        />
      )),
  ];

  return (
    <>
      <Ground y={layout.floor} />
      <Boots layout={layout} rows={rows} heading="Each upsert" />
      <BusyWorker
        {...props}
        layout={layout}
        lost={hasLostRun(state.history.at(-1)!) ? lost.at(-1) : undefined}
        createdRow={rows.findIndex(({ server, fate }) => !server && fate === 'pending')}
      />
      <Timeline {...props} floor={layout.floor} pending={pending} lost={lost} />
      {jobs}
      <KeyList name={MAIL.repeat} members={keys.sortedSet(MAIL.repeat)} />
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(state.now) })} />
      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })} />
    </>
  );
}

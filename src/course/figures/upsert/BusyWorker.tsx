import { MAIL } from '#engine/queue/index.ts';
import { formatTime } from '#lib/time.ts';
import { Job, Nameplate, Verdict, Worker, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { Arrow, KeyList, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { slotOf } from '../shared/data/hours.ts';
import type { Layout } from '../shared/drawings/boots/layout.ts';
import type { UpsertActions, UpsertState } from './scenario.ts';

interface Props extends DrawingProps<UpsertState, UpsertActions> {
  readonly layout: Layout;
  /** The slot of the run that the latest boot lost, if it lost one. */
  readonly lost: number | undefined;
  /** The row of the pending job that the worker created, or -1. */
  readonly createdRow: number;
}

const MOODS = { paused: 'asleep', idle: 'awake', busy: 'busy' } as const;

/** Where the running job stands, and its size. */
export function onWorker({ aside, floor, job }: Layout): Point & { readonly scale: number } {
  return { x: aside.x + aside.width / 2, y: floor * 0.29, scale: job * 1.1 };
}

/** The worker, which stays busy until the reader lets it finish, even if the queue is paused. */
export function BusyWorker({ frame: { keys, state }, isNarrow, layout, lost, createdRow }: Props): ReactNode {
  const { upserts } = layout;
  const active = keys.list(MAIL.active);
  const status = state.isIdle ? (state.isPaused ? 'paused' : 'idle') : 'busy';
  const job = onWorker(layout);
  const scale = isNarrow ? 0.8 : 1.1;
  const feet = { x: job.x, y: job.y + WORKER_SIZE.height * scale };
  return (
    <>
      {createdRow >= 0 && (
        <Arrow
          from={{ x: feet.x - (WORKER_SIZE.width * scale) / 2, y: (job.y + feet.y) / 2 }}
          to={{ x: upserts.x + upserts.width - 2, y: layout.jobAt(upserts, createdRow).y - 20 * layout.job }}
          tone="due"
          weight={2.5}
        />
      )}
      <Worker {...feet} scale={scale} mood={MOODS[status]} />
      <Nameplate {...feet} name="Worker">
        {status}
      </Nameplate>
      {status === 'busy' && active.length === 0 && <Job name="other job" detail="running" state="ready" {...job} />}
      <KeyList
        name={MAIL.active}
        members={active}
        marks={() => ({ claimed: true })}
        describe={(id) => `for ${formatTime(slotOf(id), 'minute')}`}
      />
      {lost !== undefined && (
        <Verdict
          x={feet.x}
          y={feet.y + 52}
          anchor="middle"
          tone="lost"
          text={formatTime(lost, 'minute')}
          caption="never runs"
        />
      )}
    </>
  );
}

import { anchor, grid, Job, KeyList, Label, Worker, type Mood } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { JOBS } from '../shared/data/jobs.ts';
import type { Activity, ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

/** Room for the worker's face and status, and the narrowest card with its gap, in px. */
const WORKER_WIDTH = 130;
const MIN_PITCH = 70;

const moodOf = (activity: Activity): Mood => (activity === 'claiming' ? 'awake' : activity);

/** The worker, what it is doing and the jobs that it has claimed. */
export function WorkerPanel({ state, layout }: { readonly state: ClockState; readonly layout: Layout }): ReactNode {
  const { worker: activity, claimed, batch } = state;
  const { worker } = layout;
  const width = worker.width - WORKER_WIDTH - 5;
  const fitting = Math.floor(width / MIN_PITCH);
  const [columns, rows, margin] = fitting < JOBS.length ? [Math.min(fitting, 3), 2, 4] : [JOBS.length, 1, 11];
  const tray = { x: WORKER_WIDTH, y: worker.y + margin, width, height: worker.height - 2 * margin };
  const slot = grid(tray, { columns, rows, gap: 3 });
  const used = Math.min(claimed.length, columns * rows);
  // When they do not all fit, the first slot counts the rest.
  const visible = claimed.length > used ? used - 1 : used;
  const running = activity === 'claiming' ? batch : 0;
  return (
    <>
      <Worker {...worker} mood={moodOf(activity)} status={activity} />
      {claimed.length > visible && (
        <Label x={anchor(slot(0), 'centre').x} y={anchor(slot(0), 'centre').y - 9} anchor="middle">
          +{claimed.length - visible} earlier
        </Label>
      )}
      <KeyList
        name="claimed"
        label={`${count(claimed.length, 'job')} claimed, newest first`}
        members={claimed}
        marks={() => ({ claimed: true })}
      >
        {(member, age) =>
          age < visible && (
            <Job name={member} state={age < running ? 'running' : 'finished'} {...slot(used - 1 - age)} />
          )
        }
      </KeyList>
    </>
  );
}

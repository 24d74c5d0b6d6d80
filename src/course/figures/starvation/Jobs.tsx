import { Job, over, useChange, useIsUnderway, WORKER_SIZE, type JobState, type Move } from '#ui/drawing/cast/index.ts';
import type { Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { Layout } from './layout.ts';
import type { StarvationState } from './scenario.ts';
import { HOUR, JOB_MINUTES, type Arrival } from './traffic.ts';

const CROWN = 'M3 17L1 3l9 6l6-8l6 8l9-6l-2 14z';
const JUMP_MS = 850;
/** The line waits for the head to get out of the way. */
const CLOSE_UP: Move = { delay: 230, ms: 340 };

interface Placed extends Arrival, Point {
  readonly state: JobState;
  readonly move: Move;
}

interface JobsProps {
  readonly state: StarvationState;
  /** The jobs that are drawn in each queue, head first. */
  readonly lines: readonly (readonly Arrival[])[];
  readonly layout: Layout;
}

function faceAfter(minutes: number): JobState {
  if (minutes >= HOUR) return 'starved';
  if (minutes >= HOUR / 2) return 'late';
  return minutes >= HOUR / 4 ? 'kept' : 'waiting';
}

/** The waiting and running jobs. A high-priority job is purple and wears a crown. */
export function Jobs({ state: { now, policy, rates, traffic }, lines, layout }: JobsProps): ReactNode {
  const { floor, scale, flight, workers, queues } = layout;
  const change = useChange(now, [now, policy, rates.high, rates.low].join());
  const isCut = change !== undefined && (now <= change.earlier || now > change.earlier + JOB_MINUTES);
  const isMoving = useIsUnderway(change) && !isCut;

  const waiting = queues.flatMap(({ places, entrance }, index) =>
    lines[index]!.map((job, rank): Placed => {
      const y = job.tier === 'high' ? flight : floor;
      const move = job.addedAt === now ? { from: { x: entrance, y }, route: over(y), ms: JUMP_MS } : CLOSE_UP;
      return { ...job, x: places[rank]!, y: floor, state: faceAfter(now - job.addedAt), move };
    }),
  );
  const running = traffic.runs.flatMap((run): Placed[] => {
    const { x, y: feet } = workers[run.worker]!;
    const [y, end] = [feet - WORKER_SIZE.height * scale, run.startedAt + JOB_MINUTES];
    if (now === end && isMoving) return [{ ...run, x, y: y - 20, state: 'finished', move: {} }];
    const isBehindAnother = workers.some((other) => other.x > x) && queues.length === 1;
    const route = over(y - (isBehindAnother ? 62 : 10));
    return now < end ? [{ ...run, x, y, state: 'waiting', move: { route, ms: JUMP_MS } }] : [];
  });

  return [...running, ...waiting].map(({ id, tier, x, y, state, move }) => (
    <div key={id} className="tiered" data-tier={tier}>
      <Job
        name={id}
        label=""
        {...{ x, y, state, scale }}
        isLeaving={state === 'finished'}
        move={isCut ? { isCut } : move}
      >
        {tier === 'high' && (
          <svg className="crown" viewBox="0 0 32 18" aria-hidden="true">
            <path d={CROWN} />
          </svg>
        )}
      </Job>
    </div>
  ));
}

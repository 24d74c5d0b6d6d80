import { Job, useChange, useIsUnderway, type JobState } from '#ui/drawing/cast/index.ts';
import { JobButton, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import type { Layout } from './layout.ts';
import { BATCH, displayName, NAMED_JOBS, RUNNING, type MemoryActions, type MemoryState } from './scenario.ts';

interface JobsProps extends DrawingProps<MemoryState, MemoryActions> {
  readonly layout: Layout;
  /** The delayed and active jobs, including any whose data was evicted. */
  readonly unfinished: readonly string[];
  /** Whether the last refused job is still on its way to the lid. */
  readonly isOutbound: boolean;
}

interface Placed extends Point {
  readonly name: string;
  readonly state: JobState;
  readonly isLeaving?: boolean;
}

function place({ frame: { state }, isMidway, layout, unfinished, isOutbound }: JobsProps): Placed[] {
  const { stored, incoming, lost, refused, next } = state;
  const accepted = isMidway || refused > 0 ? state.accepted : 0;
  const batch = range(BATCH - accepted).map((index): Placed => ({
    name: String(next + index),
    state: index < refused ? 'late' : 'waiting',
    ...(isOutbound && index === refused - 1 ? layout.lid : layout.producerCell(accepted + index)),
  }));
  // Live jobs are at the bottom of the tank, and finished jobs pile up on them.
  const finished = stored.filter((name) => !unfinished.includes(name));
  const pile = [...stored.filter((name) => unfinished.includes(name)), ...finished, ...(incoming ? [incoming] : [])];
  const inTank = pile.map((name, index): Placed => ({
    name,
    state: finished.includes(name) ? 'finished' : name === RUNNING || name === incoming ? 'ready' : 'waiting',
    ...layout.tankCell(index),
  }));
  const evicted = NAMED_JOBS.flatMap((name, index): Placed[] =>
    lost.includes(name) ? [{ name, state: 'lost', ...layout.evictedCell(BATCH - 1 - index) }] : [],
  );
  return [...evicted, ...inTank, ...batch];
}

/** The producer's batch, the jobs in Redis and the evicted ones. A deleted job fades where it stood. */
export function Jobs(props: JobsProps): ReactNode {
  const { layout, unfinished, act } = props;
  const jobs = place(props);
  const names = jobs.map(({ name }) => name);
  const change = useChange(jobs, names.join());
  const deleted = useIsUnderway(change) ? change!.earlier.filter(({ name }) => !names.includes(name)) : [];
  return [...jobs, ...deleted.map((job) => ({ ...job, isLeaving: true }))].map(({ name, ...job }) => (
    <Job
      key={name}
      name={name}
      label={job.state === 'finished' ? '' : Number(name) >= 100 ? name : displayName(name)}
      isMarked={name === props.frame.state.incoming}
      scale={layout.scale}
      move={job.isLeaving ? { ms: 250 } : { route: layout.route, ms: job.state === 'late' ? 620 : 750 }}
      {...job}
    >
      {unfinished.includes(name) && (
        <JobButton label={`${name === RUNNING ? 'Finish' : 'Run'} ${name}`} onPress={() => act('finish', name)} />
      )}
    </Job>
  ));
}

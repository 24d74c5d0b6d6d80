import { MAIL } from '#emq/keys.ts';
import { Actor, Arrow, Bar, Dot, Handle, Job, KeyList, Label, Lane, Slot, useBeat, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#ui/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import { layOut, ROWS } from './layout.ts';
import { CAPACITY, type Policy } from './model.ts';
import {
  BATCH,
  fullMemory,
  KEEP_ALL,
  LOCK,
  NAMED_JOBS,
  RUNNING,
  type Fault,
  type MemoryActions,
  type MemoryState,
} from './scenario.ts';

const CELLS = Array.from({ length: CAPACITY }, (_, index) => index);
const HANDLE_WIDTH = 60;
const RULES: Readonly<Record<Policy, string>> = {
  noeviction: 'refuses new jobs',
  'allkeys-lru': 'deletes the least recently used keys',
  'volatile-lru': 'deletes keys that have a TTL',
};
const FAULTS: Readonly<Record<Fault, string>> = {
  'empty-data': 'ran a job with empty data',
  'missing-lock': '“Missing lock for job”',
  'missing-key': '“Missing key for job”',
};

export function Drawing({
  frame: { state, keys },
  act,
  ...stage
}: DrawingProps<MemoryState, MemoryActions>): ReactNode {
  const { stored, lost, keep, fault, policy } = state;
  // Refusals appear once the jobs that fit have reached Redis.
  const refused = useBeat(state.next) < 5 ? 0 : state.refused;
  const { memory, producer, evicted, worker, memoryCell, producerCell, evictedCell } = layOut(stage);
  const delayed = keys.sortedSet(MAIL.delayed);
  const active = keys.list(MAIL.active);
  const unfinished = new Set([...delayed.map(({ member }) => member), ...active]);
  const finished = stored.filter((job) => !unfinished.has(job));
  // Finished jobs spill into the first column once its own jobs have left.
  const vacated = NAMED_JOBS.flatMap((job, index) => (unfinished.has(job) && stored.includes(job) ? [] : [index]));
  const cells = [...CELLS.slice(NAMED_JOBS.length), ...vacated];
  const bottom = memory.y + memory.height;
  const isFull = stored.length === CAPACITY;
  const retention = `keep ${keep === KEEP_ALL ? 'all' : keep} finished jobs`;
  const track = { x: worker.x + 104, y: worker.y + 50, width: worker.width - 116, height: 2 };
  const batch = CELLS.slice(0, BATCH);

  function drawUnfinished(job: string): ReactNode {
    const index = NAMED_JOBS.indexOf(job);
    const press = { label: `${job === RUNNING ? 'Finish' : 'Run'} ${job}`, onPress: () => act('finish', job) };
    if (lost.includes(job))
      return (
        <Job name={job} detail="evicted" look="crossed" tone="lost" press={press} order={1} {...evictedCell(index)} />
      );
    const isUnlocked = job === RUNNING && lost.includes(LOCK);
    const detail = isUnlocked ? 'no lock' : job === RUNNING ? 'running' : 'delayed';
    return <Job name={job} detail={detail} tone={isUnlocked ? 'lost' : 'ink'} press={press} {...memoryCell(index)} />;
  }

  function drawFinished(job: string): ReactNode {
    const rank = finished.indexOf(job);
    if (rank === -1) return null;
    const order = Math.max(0, rank - finished.length + BATCH);
    return (
      <Job
        name={NAMED_JOBS.includes(job) ? job : `job ${job}`}
        detail={cells[rank]! < ROWS && 'finished'}
        look="filled"
        tone="muted"
        order={order}
        {...memoryCell(cells[rank]!)}
      />
    );
  }

  return (
    <>
      <ModeRow
        label="Eviction policy"
        options={fullMemory.actions.policy.params[0].labels}
        value={policy}
        onChange={(name) => act('policy', name)}
      />
      <Actor
        kind="server"
        name="Redis memory"
        status={`${Math.round((100 * stored.length) / CAPACITY)}% full`}
        tone={isFull ? 'lost' : undefined}
        inline
        {...memory}
      />
      {cells.slice(finished.length).map((cell) => (
        <Slot key={cell} {...memoryCell(cell)} />
      ))}
      <Bar x={memory.width - 4} y={memory.y} width={4} height={memory.height + 20} tone="lost" />
      <Label x={memory.width - 9} y={bottom + 2} anchor="end" tone="lost" strong>
        maxmemory
      </Label>
      <Label x={0} y={bottom + 2}>
        This model holds {CAPACITY} jobs
      </Label>
      <Label x={memoryCell(0).x + 2} y={memoryCell(0).y - 21}>
        {!vacated.includes(0) && 'Tap to run'}
      </Label>
      <Label x={memoryCell(ROWS).x + 6} y={memoryCell(0).y - 21} tone="ink" strong>
        {count(finished.length, 'finished job')}
      </Label>

      <Actor
        kind="service"
        name="Producer"
        status={refused > 0 && 'gets OOM errors'}
        tone={refused > 0 ? 'lost' : undefined}
        inline={stage.isNarrow}
        {...producer}
      />
      {batch.map((index) => {
        const id = String(state.next + index);
        const look =
          index < refused ? ({ detail: 'refused', look: 'crossed', tone: 'lost' } as const) : { detail: 'new' };
        return <Job key={id} id={id} name={`job ${id}`} order={5} {...look} {...producerCell(index)} />;
      })}
      {!stage.isNarrow &&
        batch.slice(0, refused || BATCH).map((index) => {
          const { y, height } = producerCell(index);
          const from = { x: producer.x - 6, y: y + height / 2 };
          const to = { ...from, x: memory.width + 6 };
          return refused > 0 ? (
            <Dot key={index} x={(from.x + to.x) / 2} y={to.y} radius={11} tone="lost">
              ×
            </Dot>
          ) : (
            <Arrow key={index} from={from} to={to} />
          );
        })}

      <Lane {...evicted} label={lost.length > 0 ? 'Lost to eviction' : `With ${policy}`} />
      {lost.length === 0 && (
        <Label x={10} y={evictedCell(0).y} width={evicted.width - 20}>
          Redis {RULES[policy]} when its memory is full.
        </Label>
      )}
      {lost.includes(LOCK) && !lost.includes(RUNNING) && (
        <Job
          name="lock"
          detail="evicted"
          look="crossed"
          tone="lost"
          from={memoryCell(ROWS - 1)}
          order={4}
          {...evictedCell(ROWS - 1)}
        />
      )}
      {NAMED_JOBS.map(
        (job, index) =>
          lost.includes(job) &&
          !unfinished.has(job) && (
            <Job key={job} name={job} detail="no data" look="filled" tone="lost" {...evictedCell(index)} />
          ),
      )}
      <Worker
        status={fault ? FAULTS[fault] : refused > 0 ? 'gets no new jobs' : 'runs each new job'}
        tone={fault && 'lost'}
        inline
        {...worker}
      />
      <Label x={worker.x + 11} y={track.y - 17} width={88} tone="ink">
        Finished jobs to keep
      </Label>
      <Bar {...track} />
      <Handle
        label="Finished jobs to keep"
        text={retention}
        value={keep}
        min={0}
        max={KEEP_ALL}
        step={ROWS}
        scale={scaleLinear([0, KEEP_ALL], [track.x + HANDLE_WIDTH / 2, track.x + track.width - HANDLE_WIDTH / 2])}
        onChange={(value) => act('keep', value)}
        y={track.y - 14}
        width={HANDLE_WIDTH}
      >
        {keep === KEEP_ALL ? 'all' : keep}
      </Handle>

      <KeyList name={MAIL.delayed} members={delayed}>
        {({ member }) => drawUnfinished(member)}
      </KeyList>
      <KeyList name={MAIL.active} members={active}>
        {drawUnfinished}
      </KeyList>
      <KeyList name={MAIL.completed} members={keys.sortedSet(MAIL.completed)}>
        {({ member }) => drawFinished(member)}
      </KeyList>
    </>
  );
}

import { MAIL } from '#engine/queue/index.ts';
import { Actor, Arrow, Job, KeyList, Label, Lane, Path, Slot } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import './full-memory.css';
import { layOut, type Layout } from './layout.ts';
import {
  BATCH,
  displayName,
  KEEP_ALL,
  LOCK,
  NAMED_JOBS,
  RUNNING,
  type MemoryActions,
  type MemoryState,
} from './scenario.ts';
import { Legend, Tank } from './Tank.tsx';

type Props = DrawingProps<MemoryState, MemoryActions>;
type PartProps = Props & { readonly layout: Layout };

const LIMITS: Readonly<Record<string, string>> = { 0: '0', 4: '4', 8: '8', [KEEP_ALL]: 'all' };

export function Drawing(props: Props): ReactNode {
  const layout = layOut(props);
  return (
    <>
      <Producer {...props} layout={layout} />
      <Memory {...props} layout={layout} />
      <Retention {...props} layout={layout} />
    </>
  );
}

/** The batch being added, or else the next one. Refused jobs bounce off the brim and stay here. */
function Producer({ frame: { state }, isMidway, layout: { producer, producerCell, rim } }: PartProps): ReactNode {
  const { refused, next } = state;
  const accepted = isMidway || refused > 0 ? state.accepted : 0;
  const spout = { x: rim.x + rim.width / 2, y: rim.y + 6 };
  return (
    <>
      <Actor kind="producer" name="Producer" tone={refused > 0 ? 'lost' : undefined} {...producer} />
      {refused === 0 && (
        <>
          <Path d={`M${producer.width + 3},${spout.y - 4}H${spout.x - 10}q10,0 10,10`} tone="ink" />
          <Arrow from={{ ...spout, y: spout.y + 6 }} to={{ ...spout, y: spout.y + 22 }} tone="ink" />
        </>
      )}
      {refused > 0 && (
        <Label x={producer.width + 8} y={3} tone="lost" strong>
          OOM
        </Label>
      )}
      {refused > 0 && !isMidway && (
        <>
          <Path d={`M${spout.x},${spout.y + 22}v-16q0,-10 -10,-10`} tone="lost" weight={2} />
          <Arrow
            from={{ x: spout.x - 10, y: spout.y - 4 }}
            to={{ x: producer.width + 3, y: spout.y - 4 }}
            tone="lost"
            weight={2}
          />
        </>
      )}
      {Array.from({ length: BATCH }, (_, index) => (
        <Slot key={index} {...producerCell(index)} />
      ))}
      {Array.from({ length: BATCH }, (_, index) => {
        if (index < accepted) return null;
        const id = String(next - accepted + index);
        const isRefused = index < accepted + refused;
        const isAtRim = isMidway && index === accepted + refused - 1;
        return (
          <Job
            key={id}
            id={id}
            name={displayName(id)}
            state={isRefused ? 'lost' : 'waiting'}
            {...(isAtRim ? rim : producerCell(index))}
          />
        );
      })}
    </>
  );
}

/** Live jobs lie at the bottom of the tank, and finished jobs pile up on them. */
function Memory({ frame: { state, keys }, act, layout }: PartProps): ReactNode {
  const { stored, lost, incoming } = state;
  const { evicted, evictedCell, tankCell } = layout;
  const delayed = keys.sortedSet(MAIL.delayed);
  const active = keys.list(MAIL.active);
  const unfinished = new Set([...delayed.map(({ member }) => member), ...active]);
  const live = stored.filter((job) => unfinished.has(job));
  const finished = stored.filter((job) => !unfinished.has(job));
  const lockCell = evictedCell(NAMED_JOBS.indexOf(RUNNING));

  function drawUnfinished(job: string): ReactNode {
    const press = { label: `${job === RUNNING ? 'Finish' : 'Run'} ${job}`, onPress: () => act('finish', job) };
    if (lost.includes(job))
      return <Job name={job} state="lost" press={press} {...evictedCell(NAMED_JOBS.indexOf(job))} />;
    const jobState = active.includes(job) ? 'running' : 'waiting';
    return <Job name={job} state={jobState} press={press} {...tankCell(live.indexOf(job))} />;
  }

  function drawFinished(job: string): ReactNode {
    if (lost.includes(job)) return <Job name={`${job} {}`} state="lost" {...evictedCell(NAMED_JOBS.indexOf(job))} />;
    const rank = finished.indexOf(job);
    return rank !== -1 && <Job name={`✓ ${displayName(job)}`} state="finished" {...tankCell(live.length + rank)} />;
  }

  return (
    <>
      <Tank layout={layout} used={stored.length + (incoming ? 1 : 0)} isRefusing={state.refused > 0} />
      {!(layout.isLegendLeft && lost.length > 0) && (
        <Legend layout={layout} live={live.length} finished={finished.length} />
      )}
      {lost.length > 0 && <Lane {...evicted} tone="lost" label="Evicted" />}
      {lost.includes(LOCK) && !lost.includes(RUNNING) && (
        <>
          <Slot {...lockCell} tone="lost" from={tankCell(live.indexOf(RUNNING))} />
          <Label x={lockCell.x + lockCell.width / 2} y={lockCell.y + 4} anchor="middle" tone="lost" strong>
            <s>lock</s>
          </Label>
        </>
      )}
      {incoming && (
        <Job key={incoming} id={incoming} name={displayName(incoming)} state="running" {...tankCell(stored.length)} />
      )}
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

function Retention({ frame: { state }, act, height, isNarrow, layout: { tank } }: PartProps): ReactNode {
  const label = 'Finished jobs to keep';
  const [x, y] = isNarrow ? [tank.x - 8, height - 44] : [tank.x - 134, height - 36];
  return (
    <>
      {isNarrow && (
        <Label x={x - 8} y={y + 4} width={90} anchor="end">
          {label}
        </Label>
      )}
      <ModeRow
        label={label}
        options={LIMITS}
        value={String(state.keep)}
        onChange={(keep) => act('keep', Number(keep))}
        area={{ x, y, width: tank.x + tank.width - x }}
      />
    </>
  );
}

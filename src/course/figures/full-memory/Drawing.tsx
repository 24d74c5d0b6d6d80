import { MAIL } from '#engine/queue/index.ts';
import { count } from '#lib/words.ts';
import {
  Ground,
  over,
  Machine,
  Nameplate,
  Trail,
  Tray,
  useLanded,
  Verdict,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import './full-memory.css';
import { Jobs } from './Jobs.tsx';
import { layOut, type Layout } from './layout.ts';
import { CAPACITY } from './model.ts';
import { KEEP_ALL, LOCK, RUNNING, type MemoryActions, type MemoryState } from './scenario.ts';
import { Legend, Tank } from './Tank.tsx';

type Props = DrawingProps<MemoryState, MemoryActions>;
type PartProps = Props & { readonly layout: Layout };

const LIMITS: Readonly<Record<string, string>> = { 0: '0', 4: '4', 8: '8', [KEEP_ALL]: 'all' };

function summarise({ stored, incoming, refused, fault, lost }: MemoryState): Outcome {
  const used = stored.length + (incoming ? 1 : 0);
  const text = `Redis ${used < CAPACITY ? `${Math.round((100 * used) / CAPACITY)}%` : 'is'} full`;
  if (fault === 'empty-data') return { text, caption: 'A job ran with empty data', tone: 'lost' };
  if (refused > 0) return { text, caption: `OOM: ${count(refused, 'new job')} refused`, tone: 'lost' };
  if (lost.length > 0) return { text, caption: `${count(lost.length, 'live key')} evicted`, tone: 'lost' };
  return { text, caption: `${used} of ${CAPACITY} jobs`, tone: 'ink' };
}

/**
 * The producer's jobs jump over the rim of the tank one at a time, land, finish and stay there. Once the last space
 * has gone, Redis is full, so the next jobs land on its lid and go back to the producer, refused.
 */
export function Drawing(props: Props): ReactNode {
  const { state, keys } = props.frame;
  const layout = layOut(props);
  const { tank, evicted, floor } = layout;
  const [delayed, active] = [keys.sortedSet(MAIL.delayed), keys.list(MAIL.active)];
  const unfinished = [...delayed.map(({ member }) => member), ...active];
  const live = state.stored.filter((job) => unfinished.includes(job)).length;
  const layers = useLanded([live, state.stored.length - live] as const);
  const describe = (job: string): string | undefined => (state.lost.includes(job) ? 'evicted' : undefined);
  const lockCell = layout.evictedCell(0);
  return (
    <>
      <Ground y={floor} />
      <Tank layout={layout} isShut={useLanded(state.refused > 0)} />
      <Producer {...props} layout={layout} />
      {state.lost.length === 0 ? (
        <div aria-hidden="true">
          <Legend layout={layout} live={layers[0]} finished={layers[1]} />
        </div>
      ) : (
        <>
          <Tray {...evicted} />
          <Label x={evicted.x + evicted.width / 2} y={evicted.y + 4} anchor="middle" tone="lost" strong>
            Evicted
          </Label>
        </>
      )}
      {state.lost.includes(LOCK) && !state.lost.includes(RUNNING) && (
        <Label x={lockCell.x} y={lockCell.y - 40} anchor="middle" tone="lost">
          {RUNNING} <br /> lock
        </Label>
      )}
      <Jobs {...props} layout={layout} unfinished={unfinished} />
      <KeyList name={MAIL.delayed} members={delayed} describe={({ member }) => describe(member)} />
      <KeyList name={MAIL.active} members={active} describe={describe} />
      <KeyList
        name={MAIL.completed}
        members={keys.sortedSet(MAIL.completed)}
        describe={({ member }) => describe(member)}
      />
      <Verdict x={tank.x + tank.width / 2} y={5} anchor="middle" {...summarise(state)} />
      <Retention {...props} layout={layout} />
    </>
  );
}

/** The producer, with an arrow over the rim that turns back when jobs have been refused. */
function Producer({ frame: { state }, isMidway, isNarrow, layout }: PartProps): ReactNode {
  const { producer, producerCell, tankCell, tank, row } = layout;
  const isRefused = state.refused > 0;
  const isReturning = isRefused && !isMidway;
  const arc = over(tank.y - 29);
  const first = producerCell(isReturning ? state.accepted : 0);
  const [batch, rim] = [
    { x: producerCell(0).x, y: Math.max(first.y - row - 2, tank.y - 18) },
    { x: tankCell(2).x, y: tank.y - 8 },
  ];
  return (
    <>
      <Machine
        kind="producer"
        {...producer}
        scale={isNarrow ? 0.65 : 1}
        mood={useLanded(isRefused) ? 'worried' : 'awake'}
      />
      <Nameplate x={producer.x} y={isNarrow ? 6 : producer.y + 2} name="Producer" />
      {isReturning && <Trail points={arc(rim, batch)} tone="lost" />}
      {!isRefused && <Trail points={arc(batch, rim)} />}
    </>
  );
}

function Retention({ frame: { state }, act, isNarrow, layout: { tank, floor } }: PartProps): ReactNode {
  const label = 'Finished jobs to keep';
  return (
    <>
      <Label
        x={isNarrow ? tank.x - 6 : tank.x + tank.width + 10}
        y={floor + 9}
        width={isNarrow ? 86 : 110}
        anchor={isNarrow ? 'end' : 'start'}
      >
        <span aria-hidden="true">{label}</span>
      </Label>
      <ModeRow
        label={label}
        options={LIMITS}
        value={String(state.keep)}
        onChange={(keep) => act('keep', Number(keep))}
        area={{ x: tank.x, y: floor + (isNarrow ? 5 : 9), width: tank.width }}
      />
    </>
  );
}

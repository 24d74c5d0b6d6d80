import { MAIL } from '#engine/queue/index.ts';
import { count } from '#lib/words.ts';
import {
  Ground,
  over,
  Machine,
  Nameplate,
  Trail,
  Tray,
  useChange,
  useIsUnderway,
  useLanded,
  Verdict,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { KeyList, Label, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import './full-memory.css';
import { Jobs } from './Jobs.tsx';
import { layOut, type Layout } from './layout.ts';
import { CAPACITY, POLICIES, type Policy } from './model.ts';
import { KEEP_ALL, LOCK, RUNNING, type MemoryActions, type MemoryState } from './scenario.ts';
import { Legend, Tank } from './Tank.tsx';

type Props = DrawingProps<MemoryState, MemoryActions>;
type PartProps = Props & { readonly layout: Layout };

const LIMITS: Readonly<Record<string, string>> = { 0: '0', 4: '4', 8: '8', [KEEP_ALL]: 'all' };

const POLICY_LABELS = Object.fromEntries(POLICIES.map((policy) => [policy, policy])) as Record<Policy, string>;

/** The widths of the retention and policy controls, in px. */
const CONTROL_WIDTH = 180;
const POLICIES_WIDTH = 350;

const usedBy = ({ stored, incoming }: MemoryState): number => stored.length + (incoming ? 1 : 0);

function summarise(state: MemoryState): Outcome {
  const { refused, fault, lost } = state;
  const used = usedBy(state);
  const text = `Redis ${used < CAPACITY ? `${Math.round((100 * used) / CAPACITY)}%` : 'is'} full`;
  if (fault === 'empty-data') return { text, caption: 'A job ran with empty data', tone: 'lost' };
  if (refused > 0) return { text, caption: `OOM: ${count(refused, 'new job')} refused`, tone: 'lost' };
  if (lost.length > 0) return { text, caption: `${count(lost.length, 'live key')} evicted`, tone: 'lost' };
  return { text, caption: `${used} of ${CAPACITY} jobs`, tone: 'ink' };
}

/**
 * The producer's jobs jump over the rim of the tank one at a time, raise its level, finish and stay there. Once the
 * level reaches the rim, each new job bounces off the lid and follows a red arrow back to the producer.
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
  const refusal = useChange(null, [state.next, state.accepted, state.refused].join());
  const isOutbound = useIsUnderway(refusal) && props.isMidway && state.refused > 0;
  const bounced = state.refused - Number(isOutbound);
  const outcome = summarise(state);
  const lockCell = layout.evictedCell(0);
  return (
    <>
      <Ground y={floor} />
      <Tank layout={layout} used={useLanded(usedBy(state))} isShut={state.refused > 0} />
      <Producer {...props} layout={layout} bounced={bounced} />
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
      <Jobs {...props} layout={layout} unfinished={unfinished} isOutbound={isOutbound} />
      <KeyList name={MAIL.delayed} members={delayed} describe={({ member }) => describe(member)} />
      <KeyList name={MAIL.active} members={active} describe={describe} />
      <KeyList
        name={MAIL.completed}
        members={keys.sortedSet(MAIL.completed)}
        describe={({ member }) => describe(member)}
      />
      <div aria-hidden="true">
        <Verdict x={tank.x + tank.width / 2} y={5} anchor="middle" {...summarise({ ...state, refused: bounced })} />
      </div>
      <p className="visually-hidden">
        {outcome.text} {outcome.caption}
      </p>
      {props.simple ? <Policies {...props} layout={layout} /> : <Retention {...props} layout={layout} />}
    </>
  );
}

/** The producer, with an arrow over the rim that turns back once a job has bounced off the lid. */
function Producer({
  frame: { state },
  isNarrow,
  layout,
  bounced,
}: PartProps & { readonly bounced: number }): ReactNode {
  const { producer, producerCell, lid, tank, row } = layout;
  const isReturning = bounced > 0 && bounced === state.refused;
  const arc = over(tank.y - 29);
  const above = (first: number, last: number): Point => ({
    x: producerCell(last).x,
    y: Math.max(producerCell(first).y - row - 2, tank.y - 18),
  });
  return (
    <>
      <Machine
        kind="producer"
        {...producer}
        scale={isNarrow ? 0.65 : 1}
        mood={useLanded(bounced > 0) ? 'worried' : 'awake'}
      />
      <Nameplate x={producer.x} y={isNarrow ? 2 : producer.y + 2} name="Producer" />
      {isReturning ? (
        <Trail points={arc(lid, above(state.accepted, state.accepted + bounced - 1))} tone="lost" weight={3.5} />
      ) : (
        <Trail points={arc(above(0, 0), { x: lid.x, y: tank.y - 8 })} />
      )}
      {bounced > 0 && (
        <Label x={lid.x + (isNarrow ? 22 : 28)} y={lid.y - 24} tone="lost">
          <b className="oom-mark">OOM</b>
        </Label>
      )}
    </>
  );
}

function Policies({ frame: { state }, act, width, isNarrow, layout: { floor } }: PartProps): ReactNode {
  const x = isNarrow ? 8 : (width - POLICIES_WIDTH) / 2;
  return (
    <ModeRow
      label="Policy"
      options={POLICY_LABELS}
      value={state.policy}
      onChange={(policy) => act('restart', policy)}
      area={{ x, y: floor + (isNarrow ? 9 : 13), width: width - 2 * x }}
    />
  );
}

/** The control reads as a sentence, so that it doesn't look like the tank's axis. */
function Retention({ frame: { state }, act, width, isNarrow, layout: { floor } }: PartProps): ReactNode {
  const x = isNarrow ? 42 : (width - CONTROL_WIDTH) / 2;
  const end = x + CONTROL_WIDTH + 5;
  const isWrapped = width - end < 90;
  return (
    <>
      <div aria-hidden="true">
        <Label x={x - 5} y={floor + 22} anchor="end" tone="ink">
          Keep
        </Label>
        <Label x={end} y={floor + (isWrapped ? 13 : 22)} tone="ink">
          finished {isWrapped && <br />}jobs
        </Label>
      </div>
      <ModeRow
        label="Finished jobs to keep"
        options={LIMITS}
        value={String(state.keep)}
        onChange={(keep) => act('keep', Number(keep))}
        area={{ x, y: floor + (isNarrow ? 9 : 13), width: CONTROL_WIDTH }}
      />
    </>
  );
}

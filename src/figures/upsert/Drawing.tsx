import { MAIL } from '#emq/keys.ts';
import { dueBound } from '#emq/scores.ts';
import {
  Actor,
  Arrow,
  Bar,
  Handle,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  Slot,
  stackRows,
  TimeAxis,
  useBeat,
  Worker,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { FIRST, HOUR, hourAndMinute, MINUTE, slotOf } from '../shared/data/hours.ts';
import { EARLIEST, hasLostRun, upsert, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = DrawingProps<UpsertState, UpsertActions>;

const SERVER_HEIGHT = 56;
const TOP = 136;
const AXIS = 248;
const WORKER = AXIS + 68;
const CARD_WIDTH = 84;
const ROWS = 2;
export const HEIGHT = WORKER + 60;

export function Drawing(props: Props): ReactNode {
  const { frame, act, width } = props;
  const { boots } = frame.state;
  // A deploy's servers boot one per beat.
  const upserts = frame.exchanges.filter(({ command }) => command[0] === 'ZADD' && command[1] === MAIL.repeat).length;
  const booted = boots.slice(0, boots.length - upserts + 1 + useBeat(frame));
  const isDeploying = booted.length < boots.length;
  const now = isDeploying ? booted.at(-1)!.time : frame.state.now;
  const isLost = (slot: number): boolean => booted.some((boot) => hasLostRun(boot) && boot.replaced === slot);
  const delayed = frame.keys.sortedSet(MAIL.delayed);
  const waiting = frame.keys.list(MAIL.wait);
  const pending = [...delayed.map(({ member }) => member), ...waiting].map(slotOf);
  const lost = [...new Set(boots.filter(hasLostRun).map(({ replaced }) => replaced!))]
    .filter((slot) => !pending.includes(slot))
    .toReversed();
  const slots = [...pending, ...lost];
  const end = Math.max(FIRST + HOUR, now, ...slots) + HOUR / 4;
  const x = scaleLinear([EARLIEST, end], [20, width - 20]);
  const lefts = slots.map((slot) => Math.min(Math.max(x(slot) - CARD_WIDTH / 2, 0), width - CARD_WIDTH));
  const rows = stackRows(lefts, CARD_WIDTH + 4);
  const cards = new Map<number, Rect>();
  for (const [index, row] of rows.entries()) {
    if (row < ROWS && (!isDeploying || slots[index]! <= booted.at(-1)!.slot))
      cards.set(slots[index]!, { x: lefts[index]!, y: TOP + 10 + row * 50, width: CARD_WIDTH, height: JOB.height });
  }
  const drawJob = (id: string, status: string): ReactNode => {
    const card = cards.get(slotOf(id));
    return (
      card && (
        <Job
          name="digest"
          detail={`${hourAndMinute(slotOf(id))} ${status}`}
          tone="due"
          look={slotOf(id) <= now ? 'filled' : undefined}

          {...card}
        />
      )
    );
  };
  return (
    <>
      <Lane x={0} y={TOP} width={x(now)} height={AXIS - TOP} tone="due" instant />
      <TimeAxis scale={x} y={AXIS} />
      {[...cards].map(([slot, { y, height }]) => (
        <Bar
          key={slot}
          x={x(slot)}
          y={y + height}
          width={1}
          height={AXIS - y - height}
          tone={lost.includes(slot) && isLost(slot) ? 'lost' : 'due'}
          instant
        />
      ))}
      <Bar x={x(now) - 1} y={TOP} width={2} height={AXIS - TOP} tone="due" instant />
      <Handle
        label="now"
        text={hourAndMinute(frame.state.now)}
        {...upsert.actions.clock.params[0]}
        step={3}
        value={(frame.state.now - EARLIEST) / MINUTE}
        scale={scaleLinear([0, (end - EARLIEST) / MINUTE], x.range())}
        y={AXIS + 30}
        width={108}
        onChange={(minutes) => act('clock', minutes)}
      >
        now {hourAndMinute(frame.state.now)}
      </Handle>
      <Servers {...props} cards={cards} booted={booted.length} />
      {lost.map(
        (slot) =>
          cards.has(slot) && (
            <Job
              key={slot}
              name="digest"
              {...(isLost(slot)
                ? { detail: `${hourAndMinute(slot)} lost`, tone: 'lost', look: 'crossed' }
                : { detail: hourAndMinute(slot), tone: 'due' })}
              instant
              {...cards.get(slot)!}
            />
          ),
      )}
      <KeyList name={MAIL.repeat} members={frame.keys.sortedSet(MAIL.repeat)} />
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(now) })}>
        {({ member }) => drawJob(member, '')}
      </KeyList>
      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })}>
        {(id) => drawJob(id, 'wait')}
      </KeyList>
      <ActiveJob {...props} pending={pending.length} lost={lost.find(isLost)} />
    </>
  );
}

/** The latest servers to boot, each pointing at the job it upserted. `cards` is keyed by slot. */
function Servers({
  frame,
  width,
  isNarrow,
  cards,
  booted,
}: Props & { readonly cards: ReadonlyMap<number, Rect>; readonly booted: number }): ReactNode {
  const { boots } = frame.state;
  const columns = isNarrow ? 4 : 5;
  const first = Math.max(boots.length - columns, 0);
  const pitch = (width + 6) / columns;
  return range(columns).map((column) => {
    const number = first + column + 1;
    const boot = boots[number - 1];
    const box = { x: column * pitch, y: 0, width: pitch - 6, height: SERVER_HEIGHT };
    const name = isNarrow ? `#${number}` : `Server ${number}`;
    if (!boot || number > booted)
      return (
        <Fragment key={number}>
          <Actor kind="server" name={name} status="off" {...box} />
        </Fragment>
      );
    const from = { x: box.x + box.width / 2, y: SERVER_HEIGHT + 22 };
    const port = ({ x, y }: Rect): typeof from => ({ x: x + (CARD_WIDTH * (column + 0.5)) / columns, y: y - 3 });
    const created = cards.get(boot.slot);
    const isCulprit = hasLostRun(boot);
    const deleted = isCulprit && cards.get(boot.replaced!);
    const verb = boot.replaced === undefined ? 'creates' : 'replaces';
    return (
      <Fragment key={number}>
        <Actor
          kind="server"
          name={name}
          status={`${isNarrow ? '' : 'boot '}${hourAndMinute(boot.time)}`}
          tone={isCulprit ? 'lost' : 'success'}
          {...box}
        />
        {(created || deleted) && (
          <Label
            x={from.x}
            y={SERVER_HEIGHT + 2}
            anchor="middle"
            tone={isCulprit ? 'lost' : 'muted'}
            strong={isCulprit}
          >
            {verb}
          </Label>
        )}
        {created && (
          <Arrow
            from={from}
            to={port(created)}
            curve="vertical"
            tone={number === boots.length ? 'due' : 'muted'}
            dashed={number < boots.length}
          />
        )}
        {deleted && <Arrow from={from} to={port(deleted)} curve="vertical" tone="lost" weight={2.5} />}
      </Fragment>
    );
  });
}

function ActiveJob({
  frame,
  width,
  pending,
  lost,
}: Props & { readonly pending: number; readonly lost: number | undefined }): ReactNode {
  const card = { x: width - CARD_WIDTH - 8, y: WORKER + 8, width: CARD_WIDTH, height: JOB.height };
  const missed = lost === undefined ? '' : `, missed ${hourAndMinute(lost)}`;
  return (
    <>
      <Worker
        x={0}
        y={WORKER}
        width={width}
        height={HEIGHT - WORKER}
        name={frame.state.isPaused ? 'Worker (paused)' : 'Busy worker'}
        status={missed ? `${pending} pending${missed}` : `${count(pending, 'job')} pending`}
      />
      {frame.state.isPaused || frame.keys.list(MAIL.active).length > 0 ? (
        <Slot {...card} />
      ) : (
        <Job name="other job" detail="running" tone="muted" look="filled" {...card} />
      )}
      <KeyList name={MAIL.active} members={frame.keys.list(MAIL.active)} marks={() => ({ claimed: true })}>
        {(id) => <Job name="digest" detail={hourAndMinute(slotOf(id))} tone="success" look="filled" {...card} />}
      </KeyList>
    </>
  );
}

import {
  Actor,
  Arrow,
  DragInput,
  Handle,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  useBeat,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import './crash-point.css';
import { between, narrowLayout, wideLayout, type Layout } from './layout.ts';
import { JOB_ID, LEASE_SECONDS, METHODS } from './methods.ts';
import { CRASH_POINTS, crashPoint, STEPS, type CrashActions, type CrashState } from './scenario.ts';

type Props = DrawingProps<CrashState, CrashActions>;
type TrackProps = Props & { readonly layout: Layout };

const JOB_NAME = `${JOB_ID} job`;
const WORKERS = ['Worker A', 'Worker B'];
const AFTER_CLAIM = { zrem: 'removed', lmove: 'in active', lease: 'leased' };
const VERDICTS = ['never charged', 'charged once', 'charged twice'];

export function Drawing(props: Props): ReactNode {
  const { frame, act, width, isNarrow } = props;
  const layout = isNarrow ? narrowLayout(width) : wideLayout(width);
  return (
    <>
      <ModeRow
        label="Claim with"
        options={crashPoint.actions.method.params[0].labels}
        value={frame.state.method}
        onChange={(method) => act('method', method)}
      />
      <RedisTrack {...props} layout={layout} />
      <CustomerTrack {...props} layout={layout} />
      <WorkerTrack {...props} layout={layout} />
      <CrashHandle {...props} layout={layout} />
    </>
  );
}

/** The job after worker A's turn to claim it, when worker B arrives, and at the end. */
function RedisTrack({ frame: { state, keys }, isNarrow, layout: { redis, cell } }: TrackProps): ReactNode {
  const {
    method,
    outcome,
    completed: [a, b],
  } = state;
  const isClaimed = a.length > 0;
  const isTakenOver = b.length > 0;
  const isRemoved = isClaimed && method === 'zrem';
  const first = cell('redis', 0, 0);
  const handover = cell('redis', 1, 0);
  const last = outcome === 'done' ? cell('redis', isTakenOver ? 1 : 0, 2) : handover;
  const wait = between(first, isTakenOver ? handover : last);
  const note = {
    done: isClaimed && isTakenOver && `lease expires after ${LEASE_SECONDS} s`,
    lost: 'no copy is left',
    stuck: 'nothing puts it back',
  }[outcome];
  const tone = outcome === 'done' ? 'ink' : 'lost';
  return (
    <>
      <Actor kind="server" name="Redis" status={!isNarrow && 'one job over time'} inline {...redis} />
      <Job
        {...first}
        name={JOB_NAME}
        detail={isClaimed ? AFTER_CLAIM[method] : 'waiting'}
        look={isRemoved ? 'ghost' : undefined}
        tone={isRemoved ? 'muted' : 'ink'}
      />
      <Arrow {...wait} tone={tone} weight={2} dashed={isRemoved} order={1} />
      {note && (
        <Label
          x={(wait.from.x + wait.to.x) / 2}
          y={(wait.from.y + wait.to.y) / 2 - 24}
          width={isNarrow ? first.width + 4 : undefined}
          anchor="middle"
          backdrop={isNarrow}
          tone={tone}
          strong
        >
          {note}
        </Label>
      )}
      {isTakenOver && (
        <Fragment key={`${method} ${a.length}`}>
          <Job
            {...handover}
            name={JOB_NAME}
            detail={isClaimed ? 'due again' : 'waiting'}
            tone={isClaimed ? 'due' : 'ink'}
            look="filled"
            from={first}
            order={1}
          />
          <Arrow {...between(handover, last)} tone="ink" weight={2} dashed={method === 'zrem'} order={5} />
        </Fragment>
      )}
      <Job
        key={`${outcome} ${isTakenOver}`}
        {...last}
        name={JOB_NAME}
        detail={outcome}
        look={({ done: undefined, lost: 'crossed', stuck: 'filled' } as const)[outcome]}
        tone={outcome === 'done' ? 'success' : 'lost'}
        from={isTakenOver ? handover : first}
        order={isTakenOver ? 5 : 1}
      />
      <KeyList name="active" members={keys.list('active')} />
    </>
  );
}

/** How a worker's request for payment is drawn. */
function receiptOf({ requests, charges }: CrashState, worker: number) {
  if (worker === 0 || requests === 1) return { detail: 'paid', tone: 'success', look: 'filled' } as const;
  if (charges === 1) return { detail: 'ignored', tone: 'muted', look: 'crossed' } as const;
  return { detail: 'duplicate', tone: 'lost', look: 'filled' } as const;
}

function CustomerTrack({ frame: { state }, isNarrow, layout: { customer, cell } }: TrackProps): ReactNode {
  const payers = WORKERS.filter((_, worker) => state.completed[worker]!.includes('charge'));
  // A second charge only counts once it is on its way to the customer.
  const charges = useBeat(state) < 5 ? Math.min(state.charges, 1) : state.charges;
  const tone = charges === 1 ? 'success' : 'lost';
  return (
    <>
      {isNarrow ? (
        <Lane label="Customer" tone={tone} {...customer} />
      ) : (
        <Actor kind="user" name="Customer" tone={tone} {...customer} />
      )}
      <Item className="crash-verdict" {...customer} tone={tone} instant>
        <b>{VERDICTS[charges]}</b>
      </Item>
      <KeyList name="payment requests" members={payers}>
        {(name) => {
          const worker = WORKERS.indexOf(name);
          return (
            <Job
              key={worker === 0 ? name : state.crash}
              id={`${name} ${state.crash}`}
              name="$40"
              {...receiptOf(state, worker)}
              {...cell('customer', worker, 1)}
              from={cell('worker', worker, 1)}
              order={4 * worker}
            />
          );
        }}
      </KeyList>
    </>
  );
}

function WorkerTrack({ frame: { state }, isNarrow, layout: { workers, cell } }: TrackProps): ReactNode {
  const { claim, finish } = METHODS[state.method].captions;
  const details = { claim, charge: state.isIdempotent ? 'with key' : 'API call', finish };
  return state.completed.map((steps, worker) => {
    const name = WORKERS[worker]!;
    const status = worker === 0 ? !isNarrow && 'crashes' : steps.length > 0 ? 'takes over' : 'finds no job';
    // Arrows from above stop at the worker's box, so that they don't cross its name.
    const port = (step: number): Rect => ({ ...cell('worker', worker, step), ...(!isNarrow && { y: workers[0].y }) });
    const arrows = {
      claim: between(cell('redis', worker, 0), port(0)),
      charge: {
        ...between(cell('worker', worker, 1), cell('customer', worker, 1)),
        tone: receiptOf(state, worker).tone,
      },
      finish: finish && between(port(2), cell('redis', worker, 2)),
    };
    return (
      <Fragment key={name}>
        <Actor kind="worker" name={name} status={status} inline={!isNarrow} {...workers[worker]!} />
        {STEPS.map((step, index) => {
          const box = cell('worker', worker, index);
          const arrow = arrows[step];
          if (!steps.includes(step))
            return <Job key={step} {...box} name={step} detail="not run" look="ghost" tone="muted" />;
          return (
            <Fragment key={step}>
              <Job {...box} name={step} detail={details[step]} />
              {arrow && <Arrow tone="ink" {...arrow} weight={2} order={worker * (3 + index)} />}
            </Fragment>
          );
        })}
      </Fragment>
    );
  });
}

function CrashHandle({
  frame: { state },
  act,
  isNarrow,
  layout: {
    workers: [box],
    crashScale,
    cell,
  },
}: TrackProps): ReactNode {
  const drag = {
    label: 'Crash point',
    text: CRASH_POINTS[state.crash]!,
    value: state.crash,
    ...crashPoint.actions.crash.params[0],
    scale: crashScale,
    onChange: (value: number) => act('crash', value),
  };
  const at = crashScale(state.crash);
  if (isNarrow) {
    return (
      <>
        <Lane {...box} y={at} height={box.y + box.height - at} tone="lost" hatched instant />
        <Item className="pill crash-pill" {...box} y={at - 12} height={24} instant>
          <b aria-hidden="true">crash</b>
          <DragInput {...drag} axis="y" />
        </Item>
      </>
    );
  }
  const top = cell('worker', 0, 0).y - 8;
  const bottom = box.y + box.height;
  return (
    <>
      <Lane x={at} y={top} width={box.width - at} height={bottom - top} tone="lost" hatched instant />
      <Handle {...drag} y={bottom + 8} lineTo={top} width={74}>
        crash
      </Handle>
    </>
  );
}

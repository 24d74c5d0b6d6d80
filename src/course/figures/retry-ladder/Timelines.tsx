import { formatDuration, formatSeconds } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Ground, Verdict } from '#ui/drawing/cast/index.ts';
import { Axis, Dot, Item, Label, TimedPath } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Hops } from '../shared/drawings/Hops.tsx';
import { belowService, Outage } from '../shared/drawings/Outage.tsx';
import { ATTEMPTS, attemptTimes, LABELS, NAMES, UNLUCKY, type BackoffName } from './attempts.ts';
import { attemptsMade, OUTAGE, type RetryActions, type RetryState } from './scenario.ts';
import './retry-ladder.css';

type Props = DrawingProps<RetryState, RetryActions>;
type RowProps = Props & { readonly name: BackoffName; readonly top: number; readonly x: (ms: number) => number };

/** Each row's height, its job's scale, and the height of a one-second hop. */
const SIZES = { wide: { row: 100, scale: 0.86, rise: 13 }, narrow: { row: 92, scale: 0.68, rise: 10 } };
const MARGIN = 34;
const INSET = 10;
/** The depth of a row's floor, which holds its attempts and waits. */
const LEDGE = 24;
const RADIUS = 10;
/** How far each attempt in a pile shows from behind the one in front. */
const PILE_OFFSET = 7;

const belowRows = (rows: number, isNarrow: boolean): number =>
  belowService(isNarrow) + rows * SIZES[isNarrow ? 'narrow' : 'wide'].row;
/** The height of the timelines with a number of rows, in px. */
export const heightOf = (rows: number, isNarrow: boolean): number => belowRows(rows, isNarrow) + 30;

/**
 * The same job meets one outage under each backoff, with its three attempts marked out ahead. One uses them all on the
 * spot, one hops twice and falls short, and one doubles its second hop and clears the outage. Stepping shows one row.
 */
export function Timelines(props: Props): ReactNode {
  const { frame, act, width, isNarrow } = props;
  const names = frame.state.made ? NAMES : [frame.state.backoff];
  const axis = belowRows(names.length, isNarrow);
  const x = scaleLinear([0, OUTAGE.max], [MARGIN, width - MARGIN]);
  return (
    <>
      <Outage
        service="Mail server"
        {...OUTAGE}
        step={100}
        value={frame.state.outage}
        scale={x}
        bottom={axis}
        onChange={(ms) => act('outage', ms)}
      />
      <Item className="attempt-ledge" x={0} y={belowService(isNarrow)} width={width} height={2} instant />
      {names.map((name, index) => (
        <Row key={name} {...props} name={name} top={belowRows(index, isNarrow)} x={x} />
      ))}
      <Ground y={axis} />
      <Axis scale={x} y={axis} ticks={x.ticks(4)} format={formatSeconds} />
      <TimedPath d={(time) => `M${x(time) - 5},${axis + 7}l5,-6l5,6z`} tone="ink" fill="solid" />
    </>
  );
}

function Row({ frame: { state, keys }, width, isNarrow, name, top, x }: RowProps): ReactNode {
  const { row, scale, rise } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const needed = attemptTimes(name, state.outage);
  const made = state.made?.[name] ?? attemptsMade(state);
  const isOver = made >= needed.length;
  const times = isOver ? needed : attemptTimes(name, Infinity);
  const end = needed.at(-1)!;
  const isSent = end >= state.outage;
  const isRunning = state.made ? made === 0 : keys.list(MAIL.active).includes(UNLUCKY);
  const ending = isSent ? 'finished' : 'lost';
  const floor = top + row - LEDGE;
  const isPile = name === 'none';
  return (
    <>
      <Item className="attempt-ledge" x={0} y={floor} width={width} height={LEDGE} instant />
      <Label x={INSET} y={top + 4} tone="ink" strong>
        {LABELS[name]}
      </Label>
      {isOver ? (
        <Verdict
          x={width - INSET}
          y={top + 4}
          anchor="end"
          tone={isSent ? 'success' : 'lost'}
          text={isSent ? 'Sent' : 'Never sent'}
          caption={isNarrow ? undefined : `${isSent ? 'at' : 'gave up at'} ${formatDuration(end)}`}
        />
      ) : (
        <Label x={width - INSET} y={top + 4} anchor="end">
          {count(ATTEMPTS - made, 'attempt')} left
        </Label>
      )}
      {isPile ? (
        <Label x={x(0) + RADIUS + ATTEMPTS * PILE_OFFSET} y={floor + 3} tone="due" strong>
          {ATTEMPTS} attempts, no wait
        </Label>
      ) : (
        pairs(times, (from, to) => (
          <Label key={from} x={x((from + to) / 2)} y={floor + 3} anchor="middle" tone="due" strong isSilent>
            {x(1000) - x(0) > 72 && 'wait '}
            {formatDuration(to - from)}
          </Label>
        ))
      )}
      {[...times.entries()].toReversed().map(([attempt, time]) => {
        const [tone, mark] =
          attempt >= made
            ? (['muted', attempt + 1] as const)
            : time < state.outage
              ? (['lost', '×'] as const)
              : (['success', '✓'] as const);
        const depth = isPile ? attempt : 0;
        return (
          <Dot
            key={attempt}
            x={x(time) + depth * PILE_OFFSET}
            y={floor + LEDGE / 2}
            radius={RADIUS}
            tone={tone}
            hollow={attempt >= made}
            instant
          >
            {depth === 0 && mark}
          </Dot>
        );
      })}
      <Hops
        name={UNLUCKY}
        label=""
        state={isOver ? ending : isRunning ? 'ready' : 'waiting'}
        rise={(ms) => (rise * ms) / 1000}
        {...{ scale, times, made, x, floor }}
      />
    </>
  );
}

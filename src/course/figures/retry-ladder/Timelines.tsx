import { formatDuration } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Axis, Dot, Job, Label, Line, Result, Timed, TimedPath } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BELOW_SERVICE, Outage } from '../shared/drawings/Outage.tsx';
import { ATTEMPTS, attemptTimes, LABELS, NAMES, UNLUCKY, type BackoffName } from './attempts.ts';
import { attemptsMade, OUTAGE, type RetryActions, type RetryState } from './scenario.ts';
import './retry-ladder.css';

type Props = DrawingProps<RetryState, RetryActions>;
type RowProps = Props & { readonly name: BackoffName; readonly top: number; readonly x: (ms: number) => number };

const ROW = 94;
const MARGIN = 16;
const CARD = { width: 72, height: 22 };
const RADIUS = 11;
/** How far each attempt in a pile shows from behind the one in front. */
const PILE_OFFSET = 7;
/** The height of the timelines with a number of rows, in px. */
export const heightOf = (rows: number): number => BELOW_SERVICE + rows * ROW + 28;

/** The job's attempts against one outage: under every backoff, or only under the one whose queue is shown. */
export function Timelines(props: Props): ReactNode {
  const { frame, act, width } = props;
  const names = frame.state.made ? NAMES : [frame.state.backoff];
  const axis = BELOW_SERVICE + names.length * ROW;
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
      {names.map((name, index) => (
        <Row key={name} {...props} name={name} top={BELOW_SERVICE + index * ROW} x={x} />
      ))}
      <Axis scale={x} y={axis} ticks={x.ticks(4)} format={(ms) => `${ms / 1000} s`} />
      <TimedPath d={(time) => `M${x(time) - 5},${axis - 5}l5,5l5,-5z`} tone="ink" fill="solid" />
    </>
  );
}

function Row({ frame: { state, keys }, width, name, top, x }: RowProps): ReactNode {
  const times = attemptTimes(name, state.outage);
  const made = state.made?.[name] ?? attemptsMade(state);
  const isOver = made >= times.length;
  const isSent = times.at(-1)! >= state.outage;
  const isRunning = state.made ? made === 0 : keys.list(MAIL.active).includes(UNLUCKY);
  const ending = isSent ? 'finished' : 'lost';
  const track = top + 64;
  const isPile = name === 'none';
  /** The job's next attempt, or its last. It cannot get any further until that attempt is made. */
  const reach = times[made] ?? times.at(-1)!;
  const front = (time: number): number => x(Math.min(time, reach));
  return (
    <>
      {top > BELOW_SERVICE && <Line from={{ x: 0, y: top }} to={{ x: width, y: top }} weight={0.5} instant />}
      <Label x={5} y={top + 4} tone="ink" strong>
        {LABELS[name]}
      </Label>
      {isOver ? (
        <Result x={width} y={top} anchor="end" tone={isSent ? 'success' : 'lost'}>
          {isSent ? 'Sent' : 'Never sent'}
        </Result>
      ) : (
        <Label x={width} y={top + 4} anchor="end">
          {count(ATTEMPTS - made, 'attempt')} left
        </Label>
      )}
      {isPile
        ? made > 1 && (
            <Label x={x(0) + RADIUS + ATTEMPTS * PILE_OFFSET} y={track - 9} tone="lost" strong>
              {made} attempts, no wait
            </Label>
          )
        : pairs(times.slice(0, made + 1)).map(([from, to]) => (
            <Fragment key={from}>
              <Line from={{ x: x(from), y: track }} to={{ x: x(to), y: track }} tone="due" dashed instant />
              <Label x={x((from + to) / 2)} y={track + 5} anchor="middle" tone="due" strong>
                wait {formatDuration(to - from)}
              </Label>
            </Fragment>
          ))}
      {!isPile && <TimedPath d={(time) => `M${x(0)},${track}H${front(time)}`} tone="due" weight={4} />}
      <TimedPath d={(time) => `M${front(time)},${track}h0`} tone="due" weight={11} />
      <TimedPath d={(time) => `M${front(time)},${track}v${-RADIUS - 4}`} tone="due" />
      {!isOver && (made === 0 || !isPile) && (
        <Dot x={x(reach)} y={track} radius={RADIUS} tone={made > 0 ? 'due' : 'ink'} hollow instant>
          {made + 1}
        </Dot>
      )}
      {[...times.slice(0, made).entries()].map(([attempt, time]) => {
        const hasFailed = time < state.outage;
        const depth = isPile ? made - 1 - attempt : 0;
        return (
          <Dot
            key={attempt}
            x={x(time) + depth * PILE_OFFSET}
            y={track}
            radius={RADIUS}
            tone={hasFailed ? 'lost' : 'success'}
            instant
          >
            {depth === 0 && (hasFailed ? '×' : '✓')}
          </Dot>
        );
      })}
      <Timed at={(time) => ({ x: Math.max(front(time) - CARD.width / 2, 4), y: track - RADIUS - 4 - CARD.height })}>
        <Job name={UNLUCKY} x={0} y={0} {...CARD} state={isOver ? ending : isRunning ? 'running' : 'waiting'} instant />
      </Timed>
    </>
  );
}

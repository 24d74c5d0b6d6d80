import { Axis, Dot, Job, JOB, Label, Line, Timed, TimedPath } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, duration } from '#ui/words.ts';
import { pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BELOW_SERVICE, Outage } from '../shared/drawings/Outage.tsx';
import { ATTEMPTS, attemptTimes, LABELS, NAMES, UNLUCKY, type BackoffName } from './attempts.ts';
import { attemptsMade, OUTAGE, type RetryActions, type RetryState } from './scenario.ts';

type Props = DrawingProps<RetryState, RetryActions>;
type RowProps = Props & { readonly name: BackoffName; readonly top: number; readonly x: (ms: number) => number };

const ROW = 94;
const MARGIN = 16;
const CARD_WIDTH = 68;
/** The height of the timelines with a number of rows, in px. */
export const heightOf = (rows: number): number => BELOW_SERVICE + rows * ROW + 28;

/** The job's attempts against one outage: under every backoff, or only under the one whose queue is shown. */
export function Timelines(props: Props): ReactNode {
  const { frame, act, width } = props;
  const names = frame.state.made ? NAMES : [frame.state.backoff];
  const axis = BELOW_SERVICE + names.length * ROW;
  // The job's card has to fit after the latest possible attempt.
  const latest = attemptTimes('exponential', OUTAGE.max).at(-1)!;
  const span = Math.min(width - 2 * MARGIN, ((width - 2 * MARGIN - CARD_WIDTH) * OUTAGE.max) / latest);
  const x = scaleLinear([0, OUTAGE.max], [MARGIN, MARGIN + span]);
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
      <TimedPath d={(time) => `M${x(time) - 5},${axis - 7}l5,7l5,-7z`} tone="ink" fill="solid" />
    </>
  );
}

function Row({ frame: { state }, width, isNarrow, name, top, x }: RowProps): ReactNode {
  const times = attemptTimes(name, state.outage);
  const made = state.made?.[name] ?? attemptsMade(state);
  const isOver = made >= times.length;
  const isSent = times.at(-1)! >= state.outage;
  const outcome = isSent ? 'success' : 'lost';
  const verdict = isSent ? `Sent${isNarrow ? '' : ` on attempt ${times.length}`}` : 'Never sent';
  const track = top + 50;
  // Attempts in the same millisecond are stacked.
  const yOf = (attempt: number): number =>
    name === 'none' ? track + 26 * (attempt - Math.min(made, ATTEMPTS - 1) / 2) : track;
  /** The job's next attempt, or its last. It cannot get any further until that attempt is made. */
  const reach = times[made] ?? times.at(-1)!;
  const front = (time: number): number => x(Math.min(time, reach));
  return (
    <>
      {top > BELOW_SERVICE && <Line from={{ x: 0, y: top }} to={{ x: width, y: top }} weight={0.5} instant />}
      <Label x={2 * MARGIN} y={top + 9} tone="ink" strong>
        {LABELS[name]}
      </Label>
      <Label x={width} y={top + 9} anchor="end" tone={isOver ? outcome : 'muted'} strong={isOver}>
        {isOver ? verdict : `${count(ATTEMPTS - made, 'attempt')} left`}
      </Label>
      {name === 'none'
        ? made > 1 && (
            <Label x={2 * MARGIN} y={track + 17} tone="lost">
              {made} attempts with no wait
            </Label>
          )
        : pairs(times.slice(0, made + 1)).map(([from, to]) => (
            <Fragment key={from}>
              <Line from={{ x: x(from), y: track }} to={{ x: x(to), y: track }} tone="due" dashed instant />
              <Label x={x((from + to) / 2)} y={track + 17} anchor="middle" tone="due" strong>
                wait {duration(to - from)}
              </Label>
            </Fragment>
          ))}
      {name !== 'none' && <TimedPath d={(time) => `M${x(0)},${track}H${front(time)}`} tone="due" weight={4} />}
      {times[made] === 0 && (
        <Dot x={x(0)} y={yOf(made)} radius={12} hollow instant>
          {made + 1}
        </Dot>
      )}
      {[...times.slice(0, made).entries()].map(([attempt, time]) => {
        const hasFailed = time < state.outage;
        return (
          <Dot key={attempt} x={x(time)} y={yOf(attempt)} radius={12} tone={hasFailed ? 'lost' : 'success'} instant>
            {hasFailed ? '×' : '✓'}
          </Dot>
        );
      })}
      <Timed at={(time) => ({ x: front(time) + MARGIN, y: track - JOB.compactHeight / 2 })}>
        <Job
          name={UNLUCKY}
          x={0}
          y={0}
          width={CARD_WIDTH}
          tone={isOver ? outcome : made > 0 && name !== 'none' ? 'due' : 'ink'}
          look={isOver ? (isSent ? 'filled' : 'crossed') : undefined}
          instant
        />
      </Timed>
    </>
  );
}

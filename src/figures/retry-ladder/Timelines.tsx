import { Button } from '#ui/controls/index.ts';
import { Axis, Dot, Item, Label, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { duration } from '#ui/words.ts';
import { pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BELOW_SERVICE, Outage } from '../shared/drawings/Outage.tsx';
import {
  ATTEMPTS,
  attemptTimes,
  LABELS,
  OUTAGE,
  type BackoffName,
  type RetryActions,
  type RetryState,
} from './scenario.ts';

type Props = DrawingProps<RetryState, RetryActions>;
type RowProps = Props & { readonly name: BackoffName; readonly top: number; readonly x: (ms: number) => number };

const NAMES = Object.keys(LABELS) as BackoffName[];
const ROW = 74;
export const AXIS = BELOW_SERVICE + NAMES.length * ROW;

/** The job's attempts under each backoff, against the same outage. */
export function Timelines(props: Props): ReactNode {
  const { frame, act, width } = props;
  const x = scaleLinear([0, OUTAGE.max], [16, width - 16]);
  return (
    <>
      <Outage
        service="Mail server"
        {...OUTAGE}
        step={100}
        value={frame.state.outage}
        scale={x}
        bottom={AXIS}
        onChange={(ms) => act('outage', ms)}
      />
      {NAMES.map((name, index) => (
        <Row key={name} {...props} name={name} top={BELOW_SERVICE + index * ROW} x={x} />
      ))}
      <Axis scale={x} y={AXIS} ticks={x.ticks(4)} format={(ms) => `${ms / 1000} s`} />
    </>
  );
}

function Row({ frame: { state }, act, width, isNarrow, name, top, x }: RowProps): ReactNode {
  const isSelected = name === state.backoff;
  const times = attemptTimes(name, state.outage);
  const made = state.isFinished ? times.length : isSelected ? state.failed : 0;
  const isSent = times.at(-1)! >= state.outage;
  const track = top + 56;
  const [verdict, reason] = isSent ? ['Sent', `on attempt ${times.length}`] : ['Failed', `all ${ATTEMPTS} attempts`];
  return (
    <>
      {top > BELOW_SERVICE && <Line from={{ x: 0, y: top }} to={{ x: width, y: top }} weight={0.5} />}
      <Item x={36} y={top + 10} width={148} height={28}>
        <Button aria-pressed={isSelected} onClick={() => act('backoff', name)}>
          {LABELS[name]}
        </Button>
      </Item>
      {name === 'none' ? (
        <Label x={36} y={track - 9} tone="ink">
          {ATTEMPTS} attempts, no wait
        </Label>
      ) : (
        pairs(times).map(([from, to], index) => (
          <Fragment key={from}>
            <Line
              from={{ x: x(from), y: track }}
              to={{ x: x(to), y: track }}
              tone="due"
              weight={index < made ? 4 : 1.5}
              dashed={index >= made}
            />
            <Label x={x((from + to) / 2)} y={track - 9} anchor="middle" tone="due" strong backdrop>
              {!isNarrow && 'wait '}
              {duration(to - from)}
            </Label>
          </Fragment>
        ))
      )}
      {[...times.entries()].map(([attempt, time]) => {
        // Attempts in the same millisecond are stacked.
        const dot = { x: x(time), y: name === 'none' ? top + 14 + 23 * attempt : track, radius: 11 };
        const hasFailed = time < state.outage;
        return attempt < made ? (
          <Dot
            key={`made ${attempt}`}
            {...dot}
            tone={hasFailed ? 'lost' : 'success'}
            order={state.isFinished ? time / 1000 : 0}
          >
            {hasFailed ? '×' : '✓'}
          </Dot>
        ) : (
          <Dot key={attempt} {...dot} hollow>
            {attempt + 1}
          </Dot>
        );
      })}
      {state.isFinished && (
        <Label x={width - 4} y={top + 15} anchor="end" tone={isSent ? 'success' : 'lost'} strong backdrop>
          {verdict} {!isNarrow && reason}
        </Label>
      )}
    </>
  );
}

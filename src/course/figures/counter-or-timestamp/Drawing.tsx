import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import {
  anchor,
  Arrow,
  Dot,
  grid,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  Line,
  Result,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import {
  arrivals,
  FIRST,
  RULER_MS,
  RULER_START,
  SECOND,
  type CounterOrTimestampActions,
  type CounterOrTimestampState,
  type TieBreaker,
} from './scenario.ts';

export const HEIGHT = 396;
const RULER_HEIGHT = 116;
const PANELS_Y = 156;
/** In µs. */
const DRAG_STEP = 10;
const DRAGS = [
  { id: FIRST, action: 'first' },
  { id: SECOND, action: 'second' },
] as const;

const milliseconds = (ms: number): string => `${ms % 1000} ms`;
const clamp = (value: number, min: number, max: number): number => Math.min(Math.max(value, min), max);

export function Drawing({
  frame,
  act,
  width,
}: DrawingProps<CounterOrTimestampState, CounterOrTimestampActions>): ReactNode {
  const { state } = frame;
  const x = scaleLinear([0, RULER_MS * 1000], [0, width]);
  const foot = (us: number): number => clamp(x(us), 5, width - 5);
  const cardWidth = Math.max(width / 10, 44);
  const panel = grid({ x: 0, y: PANELS_Y, width, height: HEIGHT - PANELS_Y }, { columns: 2, gap: width / 44 });

  return (
    <>
      {range(RULER_MS).map((ms) => (
        <Fragment key={ms}>
          <Lane
            x={x(ms * 1000) + 1.5}
            y={0}
            width={x(1000) - 3}
            height={RULER_HEIGHT}
            tone={arrivals(state).some((job) => job.ms === RULER_START + ms) ? 'arrival' : 'muted'}
          />
          <Label x={x(ms * 1000 + 500)} y={6} anchor="middle" tone="ink">
            clock: <b>{milliseconds(RULER_START + ms)}</b>
          </Label>
        </Fragment>
      ))}
      <Line
        from={{ x: foot(state.first), y: RULER_HEIGHT }}
        to={{ x: foot(state.second), y: RULER_HEIGHT }}
        tone="ink"
        weight={2}
        instant
      />
      <Label
        x={clamp(x((state.first + state.second) / 2), 68, width - 68)}
        y={RULER_HEIGHT + 9}
        anchor="middle"
        tone="ink"
      >
        added {Math.abs(state.first - state.second)} µs apart
      </Label>
      {DRAGS.map(({ id, action }, row) => {
        const us = state[action];
        const y = 32 + 38 * row;
        const point = { x: foot(us), y: RULER_HEIGHT };
        return (
          <Fragment key={id}>
            <Line from={{ x: point.x, y: y + 20 }} to={point} tone="ink" weight={2} instant />
            <Dot {...point} instant />
            <Job
              name={id}
              x={clamp(x(us) - cardWidth / 2, 0, width - cardWidth)}
              y={y}
              width={cardWidth}
              height={30}
              instant
              drag={{
                label: `Arrival time of ${id}`,
                text: `${us} µs`,
                value: us,
                min: 0,
                max: RULER_MS * 1000 - DRAG_STEP,
                step: DRAG_STEP,
                scale: x,
                onChange: (value) => act(action, value),
              }}
            />
          </Fragment>
        );
      })}
      <Outcome box={panel(0)} tieBreaker="timestamp" state={state} />
      <Outcome box={panel(1)} tieBreaker="counter" state={state} />
    </>
  );
}

interface OutcomeProps {
  readonly box: Rect;
  readonly tieBreaker: TieBreaker;
  readonly state: CounterOrTimestampState;
}

/** The number that one tie-breaker gives each job, joined to the order in which the jobs then run. */
function Outcome({ box, tieBreaker, state }: OutcomeProps): ReactNode {
  const arrived = arrivals(state);
  const members = state.orders[tieBreaker];
  const isTied = members[0]!.score === members[1]!.score;
  const isInOrder = members[0]!.member === arrived[0]!.id;
  const verdictTone = isInOrder ? 'success' : 'lost';
  const centre = box.x + box.width / 2;
  const gap = Math.max(box.width / 3 - 56, 20);
  const width = Math.min((box.width - gap - 10) / 2, JOB.width);
  const slot = (column: number, y: number): Rect => ({
    x: centre - gap / 2 - width + column * (width + gap),
    y: box.y + y,
    width,
    height: JOB.height,
  });
  const added = (turn: number): Rect => slot(turn, 38);
  const runs = (rank: number): Rect => slot(rank, 150);

  const runCard = ({ member }: ScoredMember, rank: number): ReactNode => (
    <Job
      key={member}
      id={`${member} by ${tieBreaker}`}
      name={member}
      detail={`${width > 60 ? 'runs ' : ''}${ordinal(rank + 1)}`}
      {...runs(rank)}
    />
  );

  return (
    <>
      <Lane {...box} tone={isInOrder ? 'muted' : 'lost'} />
      <Label x={centre} y={box.y + 10} anchor="middle" tone="ink" strong>
        {tieBreaker === 'counter' ? 'With a counter' : 'With a timestamp'}
      </Label>
      {arrived.map(({ id, ms }, turn) => {
        const rank = members.findIndex(({ member }) => member === id);
        const tail = anchor(runs(rank), 'top', 16);
        // As in the counter's figure, the bold wire follows the job that was added first.
        const stroke = turn === 0 ? ({ tone: verdictTone, weight: 3.5 } as const) : { weight: 2 };
        const stamp = tieBreaker === 'counter' ? unpackPrioritized(members[rank]!.score).arrival : milliseconds(ms);
        return (
          <Fragment key={id}>
            <Line from={anchor(added(turn), 'bottom')} to={tail} curve="vertical" {...stroke} />
            <Arrow from={tail} to={anchor(runs(rank), 'top', 4)} {...stroke} />
            <Job name={id} detail={<b data-tone="arrival">{stamp}</b>} {...added(turn)} />
          </Fragment>
        );
      })}
      <Result x={centre} y={added(0).y + 7} anchor="middle" tone={isTied ? 'lost' : 'muted'}>
        {isTied ? '=' : '<'}
      </Result>
      {tieBreaker === state.tieBreaker ? (
        <KeyList name={MAIL.prioritized} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
          {runCard}
        </KeyList>
      ) : (
        members.map(runCard)
      )}
      <Result x={centre} y={box.y + box.height - 37} anchor="middle" tone={verdictTone}>
        {isInOrder ? `✓ ${isTied ? 'By luck' : 'In order'}` : '✗ Swapped'}
      </Result>
    </>
  );
}

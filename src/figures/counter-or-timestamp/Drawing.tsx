import { MAIL } from '#emq/keys.ts';
import { unpackPrioritized } from '#emq/scores.ts';
import { Arrow, Dot, Job, KeyList, Label, Lane, Line, Score, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, ordinal } from '#ui/words.ts';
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
} from './scenario.ts';

export const HEIGHT = 340;
const RULER_HEIGHT = 140;
const STAMP_Y = 184;
const WORKER_Y = 256;
const CARD_WIDTH = 80;
/** In µs. */
const DRAG_STEP = 10;

export function Drawing({
  frame,
  act,
  width,
  isNarrow,
}: DrawingProps<CounterOrTimestampState, CounterOrTimestampActions>): ReactNode {
  const { tieBreaker, first, second } = frame.state;
  const members = frame.keys.sortedSet(MAIL.prioritized);
  const arrived = arrivals(frame.state);
  const isTied = members[0]!.score === members[1]!.score;
  const isInOrder = members[0]!.member === arrived[0]!.id;
  const x = scaleLinear([0, RULER_MS * 1000], [0, width]);
  const column = (index: number): number => (isNarrow ? width - 142 + 92 * index : width / 2 - 80 + 160 * index);
  const turnOf = (job: string): number => arrived.findIndex(({ id }) => id === job);
  const stampX = (job: string): number => column(isTied ? 0.5 : turnOf(job));
  const stroke = (job: string) =>
    ({ curve: 'vertical', tone: turnOf(job) === 0 ? 'priority' : 'muted', weight: turnOf(job) === 0 ? 3 : 2 }) as const;

  return (
    <>
      {range(RULER_MS).map((ms) => (
        <Fragment key={ms}>
          <Lane
            x={x(ms * 1000) + 1}
            y={0}
            width={x(1000) - 2}
            height={RULER_HEIGHT}
            tone={arrived.some((job) => job.ms === RULER_START + ms) ? 'due' : 'muted'}
          />
          <Label x={x(ms * 1000 + 500)} y={6} anchor="middle">
            {clockTime(RULER_START + ms)}
          </Label>
        </Fragment>
      ))}
      {(
        [
          [FIRST, 'first'],
          [SECOND, 'second'],
        ] as const
      ).map(([id, action], row) => {
        const us = frame.state[action];
        const y = 32 + 52 * row;
        const foot = { x: Math.min(Math.max(x(us), 5), width - 5), y: RULER_HEIGHT };
        return (
          <Fragment key={id}>
            <Line from={{ x: foot.x, y: y + 40 }} to={foot} {...stroke(id)} instant />
            <Line
              from={foot}
              to={{ x: stampX(id) + (isTied ? 40 * turnOf(id) - 20 : 0), y: STAMP_Y }}
              {...stroke(id)}
              instant
            />
            <Dot {...foot} tone={stroke(id).tone} instant />
            <Job
              name={id}
              detail={`added ${ordinal(turnOf(id) + 1)}`}
              x={Math.min(Math.max(x(us) - CARD_WIDTH / 2, 0), width - CARD_WIDTH)}
              y={y}
              width={CARD_WIDTH}
              tone={stroke(id).tone}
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
      <Label x={0} y={STAMP_Y - 2}>
        <b>{tieBreaker === 'counter' ? 'INCR counter' : 'Timestamp'}</b>
        <br />
        {Math.abs(first - second)} µs apart
      </Label>
      {(isTied ? members.slice(0, 1) : members).map(({ member, score }, index) => {
        const value = tieBreaker === 'counter' ? unpackPrioritized(score).arrival : `${arrived[index]!.ms % 1000} ms`;
        const stampWidth = isTied ? 150 : 80;
        return (
          <Score
            key={member}
            x={stampX(member) - stampWidth / 2}
            y={STAMP_Y}
            width={stampWidth}
            height={34}
            fields={[
              { name: tieBreaker, value: isTied ? `both ${value}: a tie` : value, tone: isTied ? 'lost' : 'arrival' },
            ]}
          />
        );
      })}
      <Worker
        x={0}
        y={WORKER_Y}
        width={width}
        height={HEIGHT - WORKER_Y}
        tone={isInOrder ? 'success' : 'lost'}
        status={isInOrder ? 'in order' : 'out of order'}
      />
      <KeyList name={MAIL.prioritized} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member }, rank) => (
          <>
            <Arrow
              from={{ x: stampX(member) + (isTied ? 40 * turnOf(member) - 20 : 0), y: STAMP_Y + 34 }}
              to={{ x: column(rank), y: WORKER_Y + 18 }}
              {...stroke(member)}
              order={2}
            />
            <Job
              name={member}
              detail={`runs ${ordinal(rank + 1)}`}
              x={column(rank) - CARD_WIDTH / 2}
              y={WORKER_Y + 22}
              width={CARD_WIDTH}
              tone={stroke(member).tone}
              look={rank === 0 ? 'filled' : undefined}
              order={2}
            />
          </>
        )}
      </KeyList>
    </>
  );
}

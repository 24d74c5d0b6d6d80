import { formatDuration, MINUTE } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Axis, Dot, Handle, Job, KeyList, Label, Line, stackRows, Timed, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import type { PollOrSleepActions, PollOrSleepState } from './scenario.ts';
import { Timeline } from './Timeline.tsx';
import { Totals } from './Totals.tsx';
import { DRAIN_DELAY, ENDS } from './workers.ts';

export const HEIGHT = 380;
const CARD = { width: 72, height: 24, pitch: 26 };
const AXIS = 84;
const POLLER = { y: 114, height: 146 };
const SLEEPER = { y: 266, height: 114 };
/** From the top of a worker to its timeline. */
const BASELINE = 60;
const MARGIN = 14;

export function Drawing({
  frame,
  act,
  width,
  isNarrow,
  isMidway,
}: DrawingProps<PollOrSleepState, PollOrSleepActions>): ReactNode {
  const { state, keys, time = ENDS } = frame;
  const { interval, jobs, poller, sleeper } = state;
  const x = scaleLinear([OPENS, ENDS], [MARGIN, width - MARGIN]).clamp(true);
  const lefts = jobs.map(({ due }) => Math.min(Math.max(x(due) - CARD.width / 2, 0), width - CARD.width));
  const tops = stackRows(lefts, CARD.width + 1).map((row) => AXIS - 6 - CARD.pitch * (row + 1));
  const workers = [
    { name: 'Poller', status: isNarrow ? undefined : 'asks Redis at a fixed interval', run: poller, box: POLLER },
    {
      name: 'Sleeper',
      status: isNarrow
        ? `until due, ${state.longest} s max`
        : `wakes when the next job is due, or after ${state.longest} s`,
      run: sleeper,
      box: SLEEPER,
    },
  ];
  return (
    <>
      <Axis scale={x} y={AXIS} ticks={range(OPENS, ENDS + 1, 10_000)} format={(ms) => `${(ms - OPENS) / 1000} s`} />
      {lefts.every((left) => left > 72) && (
        <Label x={0} y={AXIS - 28}>
          Due times
        </Label>
      )}
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)} marks={(_, rank) => ({ head: rank === 0 })} />
      {jobs.map(({ id, due }, index) => (
        <Fragment key={id}>
          <Line from={{ x: x(due), y: Math.max(tops[index]!, 0) + 2 }} to={{ x: x(due), y: AXIS }} tone="due" />
          <Dot x={x(due)} y={AXIS} radius={4} tone="due" />
          {tops[index]! >= 0 && (
            <Job
              name={id}
              x={lefts[index]!}
              y={tops[index]!}
              width={CARD.width}
              height={CARD.height}
              tone="due"
              look={due <= time ? 'filled' : undefined}
            />
          )}
        </Fragment>
      ))}
      {workers.map(({ name, status, run, box }) => (
        <Fragment key={name}>
          <Worker name={name} status={status} inline x={0} width={width} {...box} />
          <Timeline run={run} jobs={jobs} x={x} y={box.y + BASELINE} time={time} hasSleeps={run === sleeper} />
          <Totals run={run} state={state} x={MARGIN} y={box.y + box.height - 41} width={width - 2 * MARGIN} />
          {isMidway && (
            <Timed
              at={(now) => ({ x: x(now) - 1, y: box.y + BASELINE - 29, width: 2, height: 40 })}
              className="solid"
              tone="due"
            />
          )}
        </Fragment>
      ))}
      {isMidway && (
        <Timed
          at={(now) => ({ x: x(OPENS), y: AXIS - 2, width: x(now) - x(OPENS), height: 4 })}
          className="solid"
          tone="due"
        />
      )}
      <Label x={width - MARGIN - 80} y={POLLER.y + 9} anchor="end" tone="ink">
        • command
      </Label>
      <Label x={width - MARGIN} y={POLLER.y + 9} anchor="end" tone="success">
        ● job runs
      </Label>
      <Label x={width - MARGIN} y={SLEEPER.y + 9} anchor="end">
        {formatDuration(DRAIN_DELAY)} {width < 340 ? 'idle' : 'if no jobs'}
      </Label>
      <Handle
        label="Time between polls"
        text={formatDuration(interval)}
        value={interval}
        min={250}
        max={MINUTE}
        step={250}
        scale={scaleLinear([0, MINUTE], x.range())}
        y={POLLER.y + BASELINE + 10}
        lineTo={POLLER.y + BASELINE}
        onChange={(ms) => act('poll', ms)}
      >
        every {formatDuration(interval, 'rough')}
      </Handle>
    </>
  );
}

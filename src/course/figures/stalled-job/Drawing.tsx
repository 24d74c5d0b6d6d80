import { Ground, Verdict, type Outcome } from '#ui/drawing/cast/index.ts';
import { Axis, Handle, KeyList, TimedPath } from '#ui/drawing/index.ts';
import { useEagerValue, type DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { NARROW, WIDE } from './layout.ts';
import { Checks, Lock } from './RedisRows.tsx';
import { recoverySeconds, stalledJob, type StalledActions, type StalledState } from './scenario.ts';
import { COMPLETED, timelineSeconds } from './simulation.ts';
import { FirstWorker, SecondWorker } from './WorkerRows.tsx';

const HANDLE_LABELS = { kill: 'kill at', freeze: 'freeze at', sigterm: 'SIGTERM at' };

/**
 * The job walks along worker A's row while renewals refill its lock. When A dies, the lock drains and the job stays
 * on that row, until a check finds it without a lock and drops it to worker B. The verdict adds up the two waits.
 */
export function Drawing(props: DrawingProps<StalledState, StalledActions>): ReactNode {
  const { frame, time, act, isBusy, isMidway, width } = props;
  const { state, keys } = frame;
  const { settings } = state;
  const [at, setAt] = useEagerValue(settings.at, (value) => act('at', value), isBusy);
  const end = timelineSeconds(settings);
  const layout = props.isNarrow ? NARROW : WIDE;
  const { rows } = layout;
  const x = scaleLinear([0, end], [layout.gutter, width - layout.rightMargin]);
  const [first, second] = state.run.attempts;
  const row = { state, now: frame.time ?? end, x, layout };
  return (
    <>
      <Ground y={rows.workerB} />
      <Axis scale={x} y={rows.axis} ticks={range(0, end + 1, 30)} format={(tick) => `${tick} s`} />
      <FirstWorker {...row} />
      <SecondWorker {...row} />
      {/* Renewals and routine checks have no moments of their own. */}
      <Lock {...row} now={time} />
      <Checks {...row} now={time} />
      {isMidway && <TimedPath d={(now) => `M${x(now)},${rows.handle}V${rows.workerB}`} weight={1} />}
      {row.now >= (second?.from ?? first.to) && (
        <Verdict x={width / 2} y={rows.verdict} anchor="middle" {...outcomeOf(state)} />
      )}
      <KeyList name={COMPLETED} label="Completed jobs" members={keys.sortedSet(COMPLETED)} />
      {settings.fault !== 'none' && (
        <Handle
          label="When worker A is interrupted"
          text={`${at} seconds into the job`}
          {...stalledJob.actions.at.params[0]}
          value={at}
          onChange={setAt}
          scale={x}
          y={rows.handle}
          lineTo={rows.workerA}
          width={settings.fault === 'sigterm' ? 172 : 150}
        >
          {HANDLE_LABELS[settings.fault]} {at} s
        </Handle>
      )}
    </>
  );
}

/** How long a crash holds the job up, or otherwise how many times it ran. */
function outcomeOf(state: StalledState): Outcome {
  const { fault, at } = state.settings;
  const [first, second] = state.run.attempts;
  if (!second) return { text: 'Runs once', caption: 'the lock never expired', tone: 'success' };
  if (fault !== 'kill') return { text: 'Runs twice', caption: 'the freeze outlasted the lock', tone: 'lost' };
  const [total, locked] = [recoverySeconds(state), Math.round(first.unlockedAt - at)];
  const caption = `${locked} s still locked + ${total - locked} s until recovery`;
  return { text: `${total} s with no worker`, caption, tone: 'lost' };
}

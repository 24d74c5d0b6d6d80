import { Axis, Handle, KeyList, Result, TimedPath, TimedText } from '#ui/drawing/index.ts';
import { useEagerValue, type DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { ROWS, RUN, WORKER_HEIGHT, type RowProps } from './layout.ts';
import { Checks, Lock } from './RedisRows.tsx';
import { recoverySeconds, stalledJob, type StalledActions, type StalledState } from './scenario.ts';
import { COMPLETED, timelineSeconds } from './simulation.ts';
import { FirstWorker, SecondWorker } from './WorkerRows.tsx';

const HANDLE_LABELS = { kill: 'kill at', freeze: 'freeze at', sigterm: 'SIGTERM at' };

export function Drawing(props: DrawingProps<StalledState, StalledActions>): ReactNode {
  const { frame, act, isBusy, isMidway, width } = props;
  const { state, keys } = frame;
  const { settings } = state;
  const [at, setAt] = useEagerValue(settings.at, (value) => act('at', value), isBusy);
  const end = timelineSeconds(settings);
  const x = scaleLinear([0, end], [props.isNarrow ? 62 : 146, width - 14]);
  const row = { state, now: frame.time ?? end, x };
  return (
    <>
      <Axis scale={x} y={ROWS.axis} ticks={range(0, end + 1, 30)} format={(tick) => `${tick} s`} />
      <FirstWorker {...row} />
      <SecondWorker {...row} />
      <Lock {...row} />
      <Checks {...row} />
      {isMidway && <TimedPath d={(time) => `M${x(time)},${ROWS.handle}V${ROWS.workerB + WORKER_HEIGHT}`} weight={1} />}
      <Outcome {...row} />
      <KeyList name={COMPLETED} label="Completed jobs" members={keys.sortedSet(COMPLETED)} />
      {settings.fault !== 'none' && (
        <Handle
          label="When worker A is interrupted"
          text={`${at} seconds into the job`}
          {...stalledJob.actions.at.params[0]}
          value={at}
          onChange={setAt}
          scale={x}
          y={ROWS.handle}
          lineTo={ROWS.workerA + RUN.top}
          width={settings.fault === 'sigterm' ? 172 : 150}
        >
          {HANDLE_LABELS[settings.fault]} {at} s
        </Handle>
      )}
    </>
  );
}

/** How long a crash holds the job up, or otherwise how many times it ran. */
function Outcome({ state, now, x }: RowProps): ReactNode {
  const { fault, at } = state.settings;
  const [first, second] = state.run.attempts;
  if (fault === 'kill') {
    const waited = (time: number): number => Math.min(Math.max(Math.round(time - at), 0), recoverySeconds(state));
    return (
      now >= at && (
        <Result x={x(at)} y={ROWS.result} tone="lost" caption="with no worker" inline>
          <TimedText text={(time) => `${waited(time)} s`} />
        </Result>
      )
    );
  }
  return (
    now >= (second?.from ?? first.to) && (
      <Result x={x(0)} y={ROWS.result} tone={second ? 'lost' : 'success'}>
        {second ? 'Runs twice' : '✓ Runs once'}
      </Result>
    )
  );
}

import { Arrow, Axis, Dot, Handle, KeyList, Label, Lane, Timed, Worker } from '#ui/drawing/index.ts';
import { useEagerValue, type DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import './playhead-line.css';
import { LANE_GAP, NARROW, PADDING, RUN_HEIGHT, WIDE } from './layout.ts';
import { Checks, Lock } from './RedisRows.tsx';
import { stalledJob, type StalledActions, type StalledState } from './scenario.ts';
import { COMPLETED, timelineSeconds } from './simulation.ts';
import { FirstRun, SecondRun } from './WorkerRows.tsx';

const HANDLE_LABELS = { kill: 'kill at', freeze: 'freeze at', sigterm: 'SIGTERM at' };

export function Drawing(props: DrawingProps<StalledState, StalledActions>): ReactNode {
  const { frame, act, isBusy, isMidway, width, isNarrow } = props;
  const { state, keys } = frame;
  const { settings, run } = state;
  const second = run.attempts[1];
  const [at, setAt] = useEagerValue(settings.at, (value) => act('at', value), isBusy);
  const rows = isNarrow ? NARROW : WIDE;
  const end = timelineSeconds(settings);
  const now = frame.time ?? end;
  const x = scaleLinear([0, end], [rows.left, width - 16]);
  const row = { state, now, x };
  const separator = isNarrow ? ' ' : <br />;
  return (
    <>
      <Worker name="Worker A" x={0} y={rows.boxA} width={width} height={rows.runA - rows.boxA + RUN_HEIGHT + PADDING} />
      <Worker name="Worker B" x={0} y={rows.boxB} width={width} height={rows.runB - rows.boxB + RUN_HEIGHT + PADDING} />
      <Lane x={0} y={rows.lockLane} width={width} height={rows.checksLane - rows.lockLane - LANE_GAP} instant />
      <Lane x={0} y={rows.checksLane} width={width} height={rows.boxB - rows.checksLane - LANE_GAP} instant />
      {isMidway &&
        // The playhead is drawn in pieces, so that it crosses no labels.
        [
          { y: rows.runA, height: RUN_HEIGHT },
          { y: rows.lock - rows.lockHeight, height: rows.lockHeight },
          { y: rows.checks - 7, height: 14 },
        ].map((piece) => (
          <Timed
            key={piece.y}
            className="band playhead-line"
            tone="muted"
            at={(time) => ({ ...piece, x: x(time), width: 1.5 })}
          />
        ))}
      <Label x={width - 10} y={rows.lockLane + 3} anchor="end">
        renewal
      </Label>
      <Dot x={width - 67} y={rows.lockLane + 12} radius={3.5} instant />
      <FirstRun {...row} y={rows.runA} />
      <Label x={10} y={rows.lockName}>
        <b data-tone="ink">Job’s lock</b>
        {separator}
        {settings.lockDuration} s TTL
      </Label>
      <Lock {...row} y={rows.lock} height={rows.lockHeight} />
      <Label x={10} y={rows.checksName}>
        <b data-tone="ink">Stalled check</b>
        {separator}every {settings.stalledInterval} s
      </Label>
      <Checks {...row} y={rows.checks} />
      <SecondRun {...row} y={rows.runB} />
      {second && now >= second.from && (
        <Arrow
          from={{ x: x(second.from), y: rows.checks + 8 }}
          to={{ x: x(second.from), y: (isNarrow && x(second.from) < 104 ? rows.boxB : rows.runB) - 1 }}
          tone="ink"
          instant
        />
      )}
      <KeyList name={COMPLETED} label="Completed jobs" members={keys.sortedSet(COMPLETED)} />
      <Axis scale={x} y={rows.axis} ticks={range(0, end + 1, 30)} format={(tick) => `${tick} s`} />
      <Handle
        label="When worker A is interrupted"
        text={`${at} seconds into the job`}
        {...stalledJob.actions.at.params[0]}
        value={at}
        onChange={setAt}
        scale={x}
        y={rows.handle}
        lineTo={rows.runA}
        width={settings.fault === 'sigterm' ? 152 : 128}
      >
        {settings.fault === 'none' ? 'drag to kill' : `${HANDLE_LABELS[settings.fault]} ${at} s`}
      </Handle>
    </>
  );
}

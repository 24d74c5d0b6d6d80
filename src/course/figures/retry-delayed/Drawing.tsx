import { fireTime, MAIL } from '#engine/queue/index.ts';
import {
  Arrow,
  Axis,
  Bar,
  Dot,
  Handle,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  Path,
  Slot,
  stackRows,
  Timed,
  TimedPath,
  Worker,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { BACKOFF, FAILURE, JOB, timeAt, type DelayedActions, type DelayedState } from './scenario.ts';

/** The middle of each row, in px. */
const FAILURE_RAIL = 48;
const ATTEMPT = 96;
const BACKOFF_RAIL = 150;
const WAIT = 182;
const WORKER_HEIGHT = 126;
const SET = 200;
const AXIS = 352;
export const HEIGHT = AXIS + 28;

/** A handle's track, with a stop at each end. */
const rail = (from: number, to: number, y: number): string => `M${from},${y - 5}v10m0,-5H${to}m0,-5v10`;

export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<DelayedState, DelayedActions>): ReactNode {
  const { failsAt, backoff, phase } = state;
  const cardWidth = isNarrow ? 70 : 88;
  const margin = cardWidth / 2 + 6;
  const x = scaleLinear([0, FAILURE.max + BACKOFF.max], [margin, width - margin]);
  const hasFailed = phase !== 'running';
  const hasBackoff = hasFailed && phase !== 'failed';
  const jobs = keys.sortedSet(MAIL.delayed).map((job) => ({ ...job, second: (fireTime(job.score) - OPENS) / 1000 }));
  const [failure, due] = [x(failsAt), x(failsAt + backoff)];
  const others = jobs.filter(({ member }) => member !== JOB).map(({ second }) => x(second));
  const baseY = AXIS - 60;
  const retryY = baseY - 52 * stackRows([...others, due], cardWidth + 4).at(-1)!;
  const runningAt = (seconds: number): { x: number; y: number } => ({ x: x(seconds) - cardWidth / 2, y: ATTEMPT - 22 });
  // The set's label keeps out of the arrow's way.
  const isLabelMoved = hasBackoff && due < 100;
  return (
    <>
      <Worker x={0} y={0} width={width} height={WORKER_HEIGHT} />
      <Lane x={0} y={SET} width={width} height={AXIS - SET} tone="due" />
      <Label x={isLabelMoved ? 110 : 10} y={SET + 6} tone="due" strong>
        Delayed set
      </Label>
      <Axis scale={x} y={AXIS} ticks={x.ticks(isNarrow ? 3 : 6)} format={timeAt} />
      <Path d={rail(x(FAILURE.min) - 34, x(FAILURE.max) + 36, FAILURE_RAIL)} instant />
      <Handle
        label="Failure time"
        text={timeAt(failsAt)}
        {...FAILURE}
        value={failsAt}
        scale={x}
        y={FAILURE_RAIL - 15}
        lineTo={ATTEMPT}
        width={66}
        onChange={(seconds) => act('time', seconds)}
      >
        fails
      </Handle>
      <Line from={{ x: x(0), y: ATTEMPT }} to={{ x: failure, y: ATTEMPT }} dashed instant />
      <TimedPath d={(time) => `M${x(0)},${ATTEMPT}H${x(time)}`} weight={6} />
      {hasFailed && (
        <Label x={failure + (phase === 'delayed' ? 18 : margin)} y={ATTEMPT - 9} tone="lost" strong>
          {phase === 'delayed' && 'failed '}at {timeAt(failsAt)}
        </Label>
      )}
      {hasBackoff && (
        <>
          <Line from={{ x: failure, y: ATTEMPT }} to={{ x: failure, y: WAIT }} tone="lost" dashed instant />
          {phase === 'delayed' ? (
            <Dot x={failure} y={ATTEMPT} radius={11} tone="lost" instant>
              ×
            </Dot>
          ) : (
            <Slot x={due - cardWidth / 2} y={retryY} width={cardWidth} height={44} tone="due" />
          )}
          <Bar x={failure} y={WAIT - 3} width={due - failure + 1} height={6} tone="due" instant />
          <Arrow from={{ x: due, y: WAIT }} to={{ x: due, y: retryY - 4 }} tone="due" weight={2} instant />
          <Path d={rail(x(failsAt + BACKOFF.min), x(failsAt + BACKOFF.max), BACKOFF_RAIL)} instant />
          <Handle
            label="Backoff"
            text={`${backoff} s`}
            {...BACKOFF}
            value={backoff}
            scale={scaleLinear([0, BACKOFF.max], [failure, x(failsAt + BACKOFF.max)])}
            y={BACKOFF_RAIL - 15}
            lineTo={WAIT}
            width={118}
            onChange={(seconds) => act('backoff', seconds)}
          >
            backoff {backoff} s
          </Handle>
        </>
      )}
      {/* A failed job is placed on the stage itself, so that it travels to the set from where it stopped. */}
      <KeyList name={MAIL.active} members={keys.list(MAIL.active)} marks={() => ({ claimed: true })}>
        {(member) =>
          hasFailed ? (
            <Job
              name={member}
              detail="× failed"
              {...runningAt(failsAt)}
              width={cardWidth}
              tone="lost"
              look="filled"
              instant
            />
          ) : (
            <Timed at={runningAt}>
              <Job name={member} detail="running" x={0} y={0} width={cardWidth} look="filled" instant />
            </Timed>
          )
        }
      </KeyList>
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, second }) => {
          const y = member === JOB ? retryY : baseY;
          return (
            <>
              <Bar x={x(second) - 0.5} y={y + 44} width={1} height={AXIS - y - 44} tone="due" instant />
              <Dot x={x(second)} y={AXIS} tone="due" instant />
              <Job
                name={member}
                detail={timeAt(second)}
                x={x(second) - cardWidth / 2}
                y={y}
                width={cardWidth}
                tone="due"
                look={member === JOB ? 'filled' : undefined}
              />
            </>
          );
        }}
      </KeyList>
    </>
  );
}

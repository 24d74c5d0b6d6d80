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
  Result,
  Slot,
  stackRows,
  TimedPath,
  Worker,
  type Mood,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { BACKOFF, FAILURE, JOB, timeAt, type DelayedActions, type DelayedState } from './scenario.ts';

const CARD = { width: 76, height: 44 };
const HELD = { x: 140, y: 7, ...CARD };
/** The middle of the row that shows the attempt and then the backoff, in px. */
const TRACK = 142;
const SET = 208;
const AXIS = 352;
export const HEIGHT = AXIS + 28;
const MOODS: Readonly<Record<DelayedState['phase'], Mood>> = {
  running: 'busy',
  failed: 'worried',
  'backing-off': 'worried',
  delayed: 'awake',
};

/** Bars are durations and handles are instants, all on the time axis of the delayed set. */
export function Drawing({ frame: { state, keys }, act, width }: DrawingProps<DelayedState, DelayedActions>): ReactNode {
  const { failsAt, backoff, phase } = state;
  const x = scaleLinear([0, FAILURE.max + BACKOFF.max], [36, width - CARD.width / 2 - 6]);
  const hasFailed = phase !== 'running';
  const jobs = keys.sortedSet(MAIL.delayed).map((job) => ({ ...job, second: (fireTime(job.score) - OPENS) / 1000 }));
  const [failure, due] = [x(failsAt), x(failsAt + backoff)];
  const others = jobs.filter(({ member }) => member !== JOB).map(({ second }) => x(second));
  const baseY = AXIS - 62;
  const retryY = baseY - 54 * stackRows([...others, due], CARD.width + 8).at(-1)!;
  return (
    <>
      <Worker
        x={0}
        y={0}
        width={width}
        height={58}
        mood={MOODS[phase]}
        status={phase === 'delayed' && 'free for other jobs'}
      />
      <Lane x={0} y={SET} width={width} height={AXIS - SET} tone="due" outlined />
      {/* The label keeps out of the arrow's way. */}
      <Label x={due < 110 ? width - 98 : 10} y={SET + 7} tone="due" strong>
        Delayed set
      </Label>
      <Axis scale={x} y={AXIS} ticks={x.ticks(width / 110)} format={timeAt} />
      <Slot x={x(0)} y={TRACK - 6} width={failure - x(0)} height={12} instant />
      <TimedPath d={(time) => `M${x(0)},${TRACK - 6}H${x(time)}v12H${x(0)}z`} tone="ink" fill="solid" weight={0} />
      <Label x={x(0) - 3} y={TRACK + 10} tone="ink" backdrop>
        attempt
      </Label>
      <Handle
        label="Failure time"
        text={timeAt(failsAt)}
        {...FAILURE}
        value={failsAt}
        scale={x}
        y={TRACK - 64}
        lineTo={TRACK - 11}
        width={138}
        onChange={(seconds) => act('time', seconds)}
      >
        fails {timeAt(failsAt)}
      </Handle>
      {hasFailed && phase !== 'failed' && (
        <>
          <Bar x={failure} y={TRACK - 6} width={due - failure + 1} height={12} tone="due" instant />
          <Label x={Math.max((failure + due) / 2, failure + 54)} y={TRACK - 28} anchor="middle" tone="due" strong>
            {backoff} s backoff
          </Label>
          <Arrow from={{ x: due, y: TRACK }} to={{ x: due, y: retryY - 7 }} tone="due" weight={2} instant />
          <Handle
            label="Backoff"
            text={`${backoff} s`}
            {...BACKOFF}
            value={backoff}
            scale={scaleLinear([0, backoff], [failure, due])}
            y={TRACK + 27}
            width={76}
            onChange={(seconds) => act('backoff', seconds)}
          >
            retry
          </Handle>
          <Result x={width} y={64} anchor="end" tone="due" caption="retry is due">
            {timeAt(failsAt + backoff)}
          </Result>
          {phase === 'backing-off' && <Slot x={due - CARD.width / 2} y={retryY} {...CARD} tone="due" />}
        </>
      )}
      {hasFailed && (
        <Dot x={failure} y={TRACK} radius={11} tone="lost" instant>
          ×
        </Dot>
      )}
      <KeyList name={MAIL.active} members={keys.list(MAIL.active)} marks={() => ({ claimed: true })}>
        {(member) => (
          <Job
            name={member}
            detail={hasFailed ? 'failed' : 'running'}
            state={hasFailed ? 'lost' : 'running'}
            {...HELD}
          />
        )}
      </KeyList>
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, second }) => {
          const y = member === JOB ? retryY : baseY;
          return (
            <>
              <Line from={{ x: x(second), y: y + CARD.height }} to={{ x: x(second), y: AXIS }} tone="due" instant />
              <Dot x={x(second)} y={AXIS} tone="due" instant />
              <Job
                name={member}
                detail={timeAt(second)}
                x={x(second) - CARD.width / 2}
                y={y}
                {...CARD}
                isMarked={member === JOB}
              />
            </>
          );
        }}
      </KeyList>
    </>
  );
}

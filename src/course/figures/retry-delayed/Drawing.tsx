import { fireTime, MAIL } from '#engine/queue/index.ts';
import {
  Ghost,
  Ground,
  Job,
  JOB_SIZE,
  over,
  Tray,
  useChange,
  useLanded,
  Verdict,
  Worker,
  WORKER_SIZE,
  type Mood,
} from '#ui/drawing/cast/index.ts';
import { Arrow, Axis, Bar, Dot, Handle, KeyList, Label, Slot, stackRows, TimedPath } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { BACKOFF, FAILURE, JOB, timeAt, type DelayedActions, type DelayedState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
/** `shelf` is where the worker stands, `track` is the middle of the bars, and `set` is the top of the delayed set. */
const SIZES = {
  wide: { scale: 0.92, margin: 52, shelf: 78, track: 148, set: 206, pill: 138, spacing: 70 },
  narrow: { scale: 0.76, margin: 36, shelf: 68, track: 134, set: 192, pill: 122, spacing: 58 },
};
const INSET = 6;
const BAR = 12;
/** The height of a job's name and due time. */
const LABELS = 38;
const MOODS: Readonly<Record<DelayedState['phase'], Mood>> = {
  running: 'busy',
  failed: 'worried',
  'backing-off': 'worried',
  delayed: 'awake',
};

/**
 * The attempt's bar fills until the job fails, and the backoff is measured out from there. The job leaves the worker
 * and drops down the arrow at the end of the backoff. Once it has landed, it looks like any other delayed job.
 */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<DelayedState, DelayedActions>): ReactNode {
  const { failsAt, backoff, phase } = state;
  const { scale, margin, shelf, track, set, pill, spacing } = SIZES[isNarrow ? 'narrow' : 'wide'];
  const floor = height - 30;
  const x = scaleLinear([0, FAILURE.max + BACKOFF.max], [margin, width - margin]);
  const [failure, due] = [x(failsAt), x(failsAt + backoff)];
  const hasFailed = phase !== 'running';
  const hasDueTime = hasFailed && phase !== 'failed';
  const jobs = keys.sortedSet(MAIL.delayed).map((job) => ({ ...job, second: (fireTime(job.score) - OPENS) / 1000 }));
  const others = jobs.filter(({ member }) => member !== JOB);
  const retry = jobs.find(({ member }) => member === JOB);
  const storey = scale * JOB_SIZE.height + LABELS;
  const spot = {
    x: due,
    y: floor - storey * stackRows([...others.map(({ second }) => x(second)), due], spacing).at(-1)!,
    scale,
  };
  // A drag skips the earlier phases, and the job keeps up with it.
  const isDropping = useChange(phase, `${phase} ${failsAt} ${backoff}`)?.earlier === 'backing-off';
  const shown = useLanded(phase);
  const besideWorker = margin + (scale * WORKER_SIZE.width) / 2 + INSET;
  const backoffBar = { x: failure, y: track - BAR / 2, width: due - failure + 1, height: BAR };
  return (
    <>
      <Tray x={INSET} y={INSET} width={width - 2 * INSET} height={shelf - 2} />
      <Worker x={margin} y={shelf} scale={scale} mood={MOODS[shown]} />
      <Label x={besideWorker} y={shelf / 2 - 12}>
        <b data-tone="ink">Worker</b> <br />
        {retry ? 'free' : 'busy'}
      </Label>
      <Tray x={INSET} y={set} width={width - 2 * INSET} height={height - set} isDue />
      <Ground y={floor} />
      {/* The label keeps out of the arrow's way. */}
      <Label x={due < 135 ? width - 16 : 16} y={set + 7} anchor={due < 135 ? 'end' : 'start'} tone="due" strong>
        Delayed set
      </Label>
      <Axis scale={x} y={floor} ticks={x.ticks(width / 110)} format={timeAt} />
      <Slot x={x(0)} y={backoffBar.y} width={failure - x(0)} height={BAR} instant />
      <TimedPath
        d={(time) => `M${x(0)},${backoffBar.y}H${x(time)}v${BAR}H${x(0)}z`}
        tone="ink"
        fill="solid"
        weight={0}
      />
      {failure - x(0) > 62 * scale && (
        <Label x={x(0)} y={track + 7} tone="ink" isSilent>
          attempt
        </Label>
      )}
      <Handle
        label="Failure time"
        text={timeAt(failsAt)}
        {...FAILURE}
        value={failsAt}
        scale={x}
        y={shelf + (isNarrow ? 10 : 13)}
        lineTo={track - 11}
        width={pill}
        onChange={(seconds) => act('time', seconds)}
      >
        fails {timeAt(failsAt)}
      </Handle>
      <Label x={Math.max((failure + due) / 2, failure + 40)} y={track - 25} anchor="middle" tone="due" strong isSilent>
        backoff
      </Label>
      {hasDueTime ? <Bar {...backoffBar} tone="due" instant /> : <Slot {...backoffBar} tone="due" instant />}
      {hasDueTime && (
        <Arrow from={{ x: due, y: track }} to={{ x: due, y: spot.y - storey - 2 }} tone="due" weight={2.2} instant />
      )}
      <Handle
        label="Backoff"
        text={`${backoff} s`}
        {...BACKOFF}
        value={backoff}
        scale={scaleLinear([0, backoff], [failure, (failure + due) / 2])}
        lineTo={track + BAR / 2}
        y={track + 24}
        width={isNarrow ? 66 : 78}
        onChange={(seconds) => act('backoff', seconds)}
      >
        {backoff} s
      </Handle>
      {hasFailed && (
        <Dot x={failure} y={track} radius={11} tone="lost" instant>
          ×
        </Dot>
      )}
      {shown === 'backing-off' && <Ghost {...spot} />}
      {others.map(({ member, second }) => (
        <Job key={member} name={member} detail={timeAt(second)} x={x(second)} y={floor} scale={scale} state="waiting" />
      ))}
      {retry ? (
        <Job
          name={JOB}
          {...spot}
          state="waiting"
          detail={timeAt(retry.second)}
          isMarked
          move={isDropping ? { route: over(shelf), ms: 1100 } : { instant: true }}
        />
      ) : (
        <Job
          name={JOB}
          x={besideWorker + 106 * scale}
          y={shelf}
          scale={scale}
          state={hasFailed ? 'late' : 'ready'}
          isMarked
          move={{ isCut: true }}
        />
      )}
      {retry && (
        <Verdict
          x={width - 16}
          y={shelf / 2 - 19}
          anchor="end"
          tone="due"
          text={`Due ${timeAt(retry.second)}`}
          caption={`${timeAt(failsAt)} + ${backoff} s`}
        />
      )}
      <KeyList
        name={MAIL.active}
        members={keys.list(MAIL.active)}
        marks={() => ({ claimed: true })}
        describe={() => (hasFailed ? 'failed' : 'running')}
      />
      <KeyList
        name={MAIL.delayed}
        members={jobs}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ second }) => `due at ${timeAt(second)}`}
      />
    </>
  );
}

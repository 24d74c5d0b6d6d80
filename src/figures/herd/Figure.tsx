import { MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import type { ReactNode } from 'react';
import { Button, Choice, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { ROW, Rungs } from '#ui/Ladder.tsx';
import { Stage, StageLabel } from '#ui/Stage.tsx';
import { Axis, timeAxis } from '#ui/Axis.tsx';
import { duration } from '#ui/words.ts';
import { OPENS } from '../jobs.ts';
import './herd.css';
import { BUCKET, bucketsOf, fullestBucket, JOBS } from './plan.ts';
import { herd, MOST, type HerdActions, type HerdState } from './scenario.ts';

type Props = PartProps<HerdState, HerdActions>;

/** The end of the axis, in ms after the failure. */
const LAST = 2000;
const { toX, ticks } = timeAxis(0, LAST, duration);

const TOP = 26;
/** Of one job, in px; a bar with no room for all of its jobs is cut off at the top. */
const UNIT = 3;
const MOST_DRAWN = 60;
const AXIS = TOP + MOST_DRAWN * UNIT;
/** Of the words at a bar, in px. */
const LINE = 20;
const SET = AXIS + 44;
const LABEL = 24;
const HEIGHT = SET + LABEL + ROW;
const { actions } = herd;

function Drawing({ frame, act }: Props): ReactNode {
  const { delay, jitter, times } = frame.state;
  const earliest = (delay * (100 - jitter)) / 100;
  return (
    <Stage height={HEIGHT}>
      <Buckets times={times} />
      {/* Its words stand where the crowd is not. */}
      <div className="herd-most" data-side={delay < LAST ? 'right' : 'left'} style={{ top: AXIS - MOST * UNIT }}>
        overloaded
      </div>
      <Axis scale={toX} ticks={ticks} y={AXIS} grip={toX(earliest)} />
      <Handle
        label="Earliest retry"
        text={`${earliest} ms after the failure, jitter ${jitter / 100}`}
        min={0}
        // The slider goes on to the axis' end; no job waits longer than its delay.
        max={LAST}
        step={delay / 20}
        value={earliest}
        x={toX(earliest)}
        height={AXIS}
        flag={`jitter ${jitter / 100}`}
        onChange={(ms) => act('jitter', Math.max(Math.round(100 - (100 * ms) / delay), 0))}
      />
      <StageLabel at={{ x: 0, y: SET }}>
        {MAIL.delayed} · {times.length} of {JOBS} jobs, the first:
      </StageLabel>
      <Rungs
        dataKey={MAIL.delayed}
        members={frame.keys.sortedSet(MAIL.delayed).slice(0, 1)}
        top={SET + LABEL}
        fields={({ score }) => `after ${fireTime(score) - OPENS} ms`}
        marksOf={() => ({ head: true })}
      />
    </Stage>
  );
}

/** A bar for each 10 ms, the number at the highest. */
function Buckets({ times }: Pick<HerdState, 'times'>): ReactNode {
  const buckets = [...bucketsOf(times)];
  const fullest = fullestBucket(times);
  const isCut = fullest.jobs > MOST_DRAWN;
  const x = toX(fullest.bucket * BUCKET);
  const bars = (from: number): string =>
    buckets
      .filter(([, jobs]) => jobs > from)
      .map(([bucket, jobs]) => `M${bucket} ${-from}V${-Math.min(jobs, MOST_DRAWN)}h1V${-from}z`)
      .join('');
  return (
    <>
      <svg
        className="herd-buckets"
        viewBox={`0 ${-MOST_DRAWN} ${LAST / BUCKET} ${MOST_DRAWN}`}
        style={{ top: TOP, height: AXIS - TOP }}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <path d={bars(0)} />
        <path data-refused d={bars(MOST)} />
      </svg>
      <b
        className="herd-fullest"
        data-side={x < 0.7 ? 'right' : 'left'}
        // Where the bar is cut off there is no room above it.
        style={{ left: `${100 * x}%`, top: isCut ? TOP : AXIS - fullest.jobs * UNIT - LINE }}
      >
        {fullest.jobs} in {BUCKET} ms
      </b>
    </>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const { jitter } = frame.state;
  return (
    <>
      <Button main onClick={() => act('jitter', 50)} disabled={jitter === 50}>
        Leave half to chance
      </Button>
      {/* Where nothing is left to chance, the next one is the same. */}
      <Button onClick={() => act('outage')} disabled={jitter === 0}>
        Another outage
      </Button>
    </>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { delay, jitter } = frame.state;
  return (
    <>
      <Choice
        label="Delay"
        options={actions.delay.params[0].labels}
        value={String(delay)}
        onChange={(ms) => act('delay', ms)}
      />
      <NumberField
        label="Jitter, in %"
        {...actions.jitter.params[0]}
        value={jitter}
        onChange={(percent) => act('jitter', percent)}
      />
    </>
  );
}

export default defineFigure(herd, {
  title: 'A thousand jobs come back',
  caption: `They failed in the same millisecond. Each bar counts the first retries in ${BUCKET} ms. Try this: drag the jitter to the left.`,
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});

import {
  Bar,
  Dot,
  Handle,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  Path,
  Slot,
  stackRows,
  TimeAxis,
  Worker,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, count } from '#ui/words.ts';
import { bin, range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { useMemo, type ReactNode } from 'react';
import { CLOSES, JOBS, OPENS } from '../shared/data/jobs.ts';
import {
  FIRST_SECOND,
  keyOf,
  LAST_SECOND,
  timeOf,
  untilNextWake,
  type ClockActions,
  type ClockState,
} from './scenario.ts';

type Props = DrawingProps<ClockState, ClockActions>;
/** `x` maps Unix seconds to px. */
type TimelineProps = Props & { readonly x: ScaleLinear<number, number> };

const TOP = 38;
const CARDS = { top: 66, bottom: 240 };
const AXIS = 278;
const WORKER = AXIS + 36;
export const HEIGHT = { wide: WORKER + 68, narrow: WORKER + 140 };
const DRAG = { min: FIRST_SECOND, max: LAST_SECOND, step: 5 };
/** With 10,000 jobs, screen readers get this many on each side of now. */
const LISTED = 6;
const BIN_SECONDS = 10;

const cardWidth = (isNarrow: boolean): number => (isNarrow ? 70 : JOB.width);

export function Drawing(props: Props): ReactNode {
  const { frame, act, width, isNarrow } = props;
  const { now, size } = frame.state;
  const inset = cardWidth(isNarrow) / 2;
  const x = scaleLinear([FIRST_SECOND, LAST_SECOND], [inset, width - inset]);
  const time = clockTime(now * 1000);
  return (
    <>
      <Lane
        x={0}
        y={TOP}
        width={x(now)}
        height={AXIS - TOP}
        tone="due"
        label={x(now) > 130 ? 'Due: score ≤ now' : 'Due'}
        instant
      />
      {x(now) < width - 84 && (
        <Label x={width} y={TOP + 6} anchor="end">
          Not due yet
        </Label>
      )}
      <TimeAxis scale={scaleLinear([OPENS, CLOSES], x.range())} y={AXIS} />
      <Handle
        label="now"
        text={time}
        {...DRAG}
        value={now}
        scale={x}
        y={2}
        lineTo={AXIS}
        onChange={(value) => act('now', value)}
      >
        now {time}
      </Handle>
      {size === 'few' ? (
        <>
          <NextWake {...props} x={x} />
          <Cards {...props} x={x} />
        </>
      ) : (
        <Histogram {...props} x={x} />
      )}
      <ClaimedJobs {...props} />
    </>
  );
}

function NextWake({ frame: { state }, x, width }: TimelineProps): ReactNode {
  const sleep = untilNextWake(state);
  if (sleep === undefined) return null;
  const [left, right] = [x(state.now), x(state.now + sleep / 1000)];
  return (
    <>
      <Bar x={left + 1} y={AXIS - 12} width={right - left} height={5} tone="due" instant />
      <Label x={Math.min(left + 4, width - 128)} y={AXIS - 32} tone="due" strong backdrop>
        next wake in {sleep / 1000} s
      </Label>
    </>
  );
}

function Cards({ frame, act, x, isNarrow }: TimelineProps): ReactNode {
  const { scoring, due } = frame.state;
  const jobs = frame.keys
    .sortedSet(keyOf(scoring))
    .map((job) => ({ ...job, second: timeOf(job.score, scoring) / 1000 }));
  const width = cardWidth(isNarrow);
  const rows = stackRows(
    jobs.map(({ second }) => x(second)),
    width + 4,
  );
  const pitch = Math.min((CARDS.bottom - CARDS.top) / (Math.max(...rows) + 1), 64);
  const height = Math.min(pitch - 4, JOB.height);
  const lift = (CARDS.bottom - CARDS.top - pitch * (Math.max(...rows) + 1)) / 2;
  return (
    <KeyList name={keyOf(scoring)} members={jobs} marks={(_, rank) => ({ due: rank < due, head: rank === due })}>
      {({ member, second }, rank) => {
        const y = CARDS.bottom - lift - height - pitch * rows[rank]!;
        const time = clockTime(second * 1000);
        return (
          <>
            <Bar x={x(second) - 0.5} y={y + height} width={1} height={AXIS - y - height} tone="due" instant />
            <Dot x={x(second)} y={AXIS} tone="due" hollow={rank >= due} instant />
            <Job
              name={member}
              detail={height > 37 && time}
              x={x(second) - width / 2}
              {...{ y, width, height }}
              tone="due"
              look={rank < due ? 'filled' : undefined}
              drag={{
                label: `Due time of ${member}`,
                text: time,
                ...DRAG,
                value: second,
                scale: x,
                onChange: (value) => act('move', member, value),
              }}
            />
          </>
        );
      }}
    </KeyList>
  );
}

function Histogram({ frame, x, width }: TimelineProps): ReactNode {
  const { scoring, due, now, nextWake } = frame.state;
  const jobs = frame.keys.sortedSet(keyOf(scoring));
  const bins = useMemo(() => {
    const group = bin()
      .domain([FIRST_SECOND, LAST_SECOND])
      .thresholds(range(FIRST_SECOND, LAST_SECOND, BIN_SECONDS));
    return group(jobs.map(({ score }) => timeOf(score, scoring) / 1000));
  }, [jobs, scoring]);
  const peak = Math.max(...bins.map(({ length }) => length), 1);
  const y = scaleLinear([0, peak], [AXIS, CARDS.top + 28]);
  const bars = (isDue: boolean): string =>
    bins
      .filter(({ x1 = 0 }) => x1 <= now === isDue)
      .map(({ x0 = 0, x1 = 0, length }) => `M${x(x0)},${AXIS}V${y(length)}H${x(x1) - 1}V${AXIS}z`)
      .join('');
  const first = Math.max(due - LISTED, 0);
  return (
    <>
      <Path d={bars(true)} tone="due" fill="solid" weight={0} instant />
      <Path d={bars(false)} tone="due" weight={0.5} instant />
      <Label x={width / 2} y={CARDS.top + 4} anchor="middle" backdrop>
        up to {peak} jobs per {BIN_SECONDS} s
      </Label>
      <KeyList
        name={keyOf(scoring)}
        label="The jobs nearest to now"
        members={jobs.slice(first, due + LISTED)}
        marks={({ member }, index) => ({ due: first + index < due, head: member === nextWake?.member })}
      />
    </>
  );
}

function ClaimedJobs({ frame, width, height, isNarrow }: Props): ReactNode {
  const { claimed, lateness, due } = frame.state;
  const [left, columns] = isNarrow ? [8, 3] : [104, JOBS.length];
  const pitch = (width - left - 3) / columns;
  const slot = (index: number): Rect => ({
    x: left + pitch * (index % columns),
    y: WORKER + (isNarrow ? 36 : 12) + 50 * Math.floor(index / columns),
    width: pitch - 5,
    height: JOB.height,
  });
  const visible = Math.min(claimed.length, JOBS.length);
  const justClaimed = frame.exchanges.filter(({ command }) => command[0] === 'ZREM').length;
  return (
    <>
      <Worker
        x={0}
        y={WORKER}
        width={width}
        height={height - WORKER}
        status={due > 0 ? `${due} to claim` : 'asleep'}
        inline={isNarrow}
      />
      {range(visible, Math.min(visible + due, JOBS.length)).map((index) => (
        <Slot key={index} {...slot(index)} />
      ))}
      <KeyList
        name="claimed"
        label={`${count(claimed.length, 'job')} claimed, newest first`}
        members={claimed}
        marks={() => ({ claimed: true })}
      >
        {(member, age) =>
          age < visible && (
            <Job
              name={member}
              detail={lateness[age] === 0 ? 'on time' : `${Math.ceil(lateness[age]! / 1000)} s late`}
              tone={lateness[age] === 0 ? 'success' : 'due'}
              order={Math.max(justClaimed - 1 - age, 0)}
              {...slot(visible - 1 - age)}
            />
          )
        }
      </KeyList>
    </>
  );
}

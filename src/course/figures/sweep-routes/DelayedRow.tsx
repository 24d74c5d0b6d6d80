import { dueBound, MAIL } from '#engine/queue/index.ts';
import { Handle, Job, KeyList, Label, Lane, Line, Slot, type Point, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration, SECOND } from '#lib/time.ts';
import { clockTime } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { priorityText, type DelayedJob } from '../shared/scenarios/delayed-jobs.ts';
import { LAST_SECOND, type SweepActions, type SweepState } from './scenario.ts';

const TOP = 32;
export const DELAYED_BOTTOM = 124;

interface DelayedRowProps extends DrawingProps<SweepState, SweepActions> {
  /** Where the due jobs’ routes meet. */
  readonly gate: Point;
}

/** The delayed set in due order, with the clock passing from left to right. */
export function DelayedRow({ frame, act, width, isNarrow, gate }: DelayedRowProps): ReactNode {
  const { now, jobs, worker, moved, held, removed = [] } = frame.state;
  const delayed = frame.keys.sortedSet(MAIL.delayed);
  const isDelayed = ({ id }: DelayedJob): boolean => delayed.some(({ member }) => member === id);
  const swept = new Set([held, ...removed, ...moved.map(({ id }) => id)]);
  // A swept job leaves an empty slot, unless another job needs the room.
  const byDueTime = jobs.toSorted((a, b) => a.due - b.due);
  const presentFirst = byDueTime.toSorted((a, b) => Number(isDelayed(b)) - Number(isDelayed(a)));
  const kept = new Set(presentFirst.slice(0, isNarrow ? 4 : 6));
  const shown = byDueTime.filter((job) => kept.has(job));
  const hidden = jobs.filter((job) => isDelayed(job) && !kept.has(job)).length;

  const x = scaleLinear([0, shown.length, shown.length + 1], [4, width - 6, width]);
  const cardWidth = Math.min((x(1) - x(0)) * 0.92, 120);
  const box = (job: DelayedJob): Rect => ({
    x: x(shown.indexOf(job) + 0.5) - cardWidth / 2,
    y: TOP + 27,
    width: cardWidth,
    height: 42,
  });
  const end = Math.max(OPENS + 12 * SECOND, now, ...jobs.map(({ due }) => due));
  const seconds = range(OPENS, end + 1, SECOND);
  /** The clock only passes a card once that job is due. */
  function clockX(time: number): number {
    const passed = shown.filter(({ due }) => due <= time).length;
    const [from, to] = [shown[passed - 1]?.due ?? OPENS, shown[passed]?.due ?? end + SECOND];
    return x(passed + (0.7 * (time - from)) / (to - from));
  }
  function drawCard(id: string): ReactNode {
    const job = shown.find((each) => each.id === id);
    if (!job) return null;
    const detail = job.priority > 0 && <span data-tone="priority">{priorityText(job.priority)}</span>;
    return <Job name={id} detail={detail} state={job.due <= now ? 'due' : 'waiting'} {...box(job)} />;
  }

  return (
    <>
      <Lane x={0} y={TOP} width={width} height={DELAYED_BOTTOM - TOP} outlined tone="due" label="Delayed" />
      {hidden > 0 && (
        <Label x={width - 12} y={TOP + 6} anchor="end">
          +{hidden} later
        </Label>
      )}
      <Handle
        label="now"
        text={clockTime(now)}
        y={0}
        height={28}
        lineTo={TOP + 69}
        value={now}
        min={OPENS}
        max={Math.min(OPENS + LAST_SECOND * SECOND, end)}
        step={SECOND}
        scale={scaleLinear(seconds, seconds.map(clockX))}
        onChange={(ms) => act('clock', (ms - OPENS) / SECOND)}
      >
        now {clockTime(now)}
      </Handle>
      {shown.map((job, index) => (
        <Fragment key={job.id}>
          {(swept.has(job.id) || (isDelayed(job) && job.due <= now)) && (
            <Line
              from={{ x: x(index + 0.5), y: DELAYED_BOTTOM }}
              to={gate}
              curve="vertical"
              tone={worker === 'busy' ? 'lost' : 'due'}
              weight={2}
            />
          )}
          {!isDelayed(job) && <Slot {...box(job)} />}
          {isDelayed(job) && (
            <Label
              x={x(index + 0.5)}
              y={TOP + 71}
              anchor="middle"
              tone={job.due < now ? 'lost' : 'due'}
              strong={job.due <= now}
            >
              {job.due < now
                ? `${formatDuration(now - job.due)} late`
                : job.due === now
                  ? 'due now'
                  : clockTime(job.due)}
            </Label>
          )}
        </Fragment>
      ))}
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(now) })}>
        {({ member }) => drawCard(member)}
      </KeyList>
    </>
  );
}

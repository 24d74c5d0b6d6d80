import { MAIL } from '#emq/keys.ts';
import { dueBound } from '#emq/scores.ts';
import type { KeyView } from '#replay/index.ts';
import {
  Arrow,
  Dot,
  Handle,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  Path,
  TimeAxis,
  priorityTone,
  stackRows,
  useStage,
  type Drag,
  type JobProps,
  type Point,
} from '#ui/drawing/index.ts';
import { clockTime } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { priorityText, type DelayedJob } from '../scenarios/delayed-jobs.ts';
import { OPENS } from '../data/jobs.ts';

interface DelayedTimelineProps {
  readonly keys: KeyView;
  /** Those that have left the delayed set are drawn as ghosts. */
  readonly jobs: readonly DelayedJob[];
  /** In Unix ms. */
  readonly now: number;
  readonly axisY: number;
  /** Makes the clock draggable, up to `max` in Unix ms. */
  readonly clock?: Pick<Drag, 'max' | 'onChange'>;
  readonly press: (job: DelayedJob) => JobProps['press'];
  /** The jobs that just left, and where their arrows end. */
  readonly leaving: readonly string[];
  readonly exit: Point;
}

const TOP = 34;
const CARD = { width: 78, height: 40 };

/** The delayed set, with each job at its due time. */
export function DelayedTimeline({
  keys,
  jobs,
  now,
  axisY,
  clock,
  press,
  leaving,
  exit,
}: DelayedTimelineProps): ReactNode {
  const { width, isNarrow } = useStage();
  const end = Math.max(OPENS + 12_000, now, ...jobs.map(({ due }) => due));
  const x = scaleLinear([OPENS, end], [28, width - CARD.width / 2]);
  const delayed = keys.sortedSet(MAIL.delayed);
  const isDelayed = ({ id }: DelayedJob): boolean => delayed.some(({ member }) => member === id);
  const rows = stackRows(
    jobs.map(({ due }) => x(due)),
    CARD.width + 2,
  );
  const top = (job: DelayedJob): number => axisY - 6 - (CARD.height + 5) * (rows[jobs.indexOf(job)]! + 1);
  const hidden = jobs.filter((job) => isDelayed(job) && top(job) < TOP).length;

  function card(job: DelayedJob, props: Partial<JobProps>): ReactNode {
    const dot = { x: x(job.due), y: axisY };
    return (
      top(job) >= TOP && (
        <>
          <Line from={{ ...dot, y: top(job) + CARD.height }} to={dot} />
          <Dot {...dot} radius={4} tone="due" hollow={job.due > now} />
          <Job name={job.id} x={dot.x - CARD.width / 2} y={top(job)} {...CARD} {...props} />
        </>
      )
    );
  }

  return (
    <>
      <Lane x={0} y={TOP} width={x(now)} height={axisY - TOP} tone="due" label={x(now) > 50 && 'Due'} instant />
      <Label {...(x(now) > width / 2 ? { x: 0 } : { x: width, anchor: 'end' })} y={6} strong>
        {hidden > 0 ? `${hidden} more` : 'Delayed set'}
      </Label>
      <TimeAxis scale={x} y={axisY} ticks={range(OPENS, end + 1, isNarrow && end > OPENS + 13_000 ? 8_000 : 4_000)} />
      {clock ? (
        <Handle
          label="now"
          text={clockTime(now)}
          value={now}
          min={OPENS}
          max={Math.min(clock.max, end)}
          step={1000}
          scale={x}
          y={0}
          lineTo={axisY}
          onChange={clock.onChange}
        >
          now {clockTime(now)}
        </Handle>
      ) : (
        <>
          <Line from={{ x: x(now), y: 26 }} to={{ x: x(now), y: axisY }} tone="ink" weight={2} />
          <Label x={x(now)} y={6} anchor="middle" tone="ink" strong>
            now
          </Label>
        </>
      )}
      {jobs
        .filter((job) => !isDelayed(job))
        .map((job) => (
          <Fragment key={job.id}>
            {card(job, { look: 'ghost', tone: 'muted', detail: 'moved', order: 3 })}
            {leaving.includes(job.id) && <Path d={`M${x(job.due)},${axisY + 27}v12H${exit.x}`} tone="ink" weight={2} />}
          </Fragment>
        ))}
      {leaving.length > 0 && <Arrow from={{ ...exit, y: axisY + 39 }} to={exit} tone="ink" weight={2} />}
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(now) })}>
        {({ member }) => {
          const job = jobs.find(({ id }) => id === member)!;
          return card(job, {
            detail: priorityText(job.priority),
            tone: priorityTone(job.priority),
            look: job.due <= now ? 'filled' : undefined,
            press: press(job),
          });
        }}
      </KeyList>
    </>
  );
}

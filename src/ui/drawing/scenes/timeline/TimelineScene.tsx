import { useMemo, useState, type ReactNode } from 'react';
import { drop, Job, Nameplate, Tray, useLanded, Worker, type Mood, type Move, type Route } from '../../cast/index.ts';
import { DragInput, type Drag } from '../../DragInput.tsx';
import { Label } from '../../Label.tsx';
import { useStage } from '../../stage-context.ts';
import { Clock, DueHeading, type ClockOptions } from './Clock.tsx';
import { measureTimeline, type Measures } from './measures.ts';
import { perchJobs, perchWhileHeld } from './perches.ts';
import { Pins } from './Pins.tsx';
import { Ruler, type Tick } from './Ruler.tsx';
import { findSeat, seatJobs, workerWidth } from './seats.ts';
import { Sleeps } from './Sleeps.tsx';
import { Throng } from './Throng.tsx';
import './timeline.css';
import type { ClaimedJob, Sleep, TimedJob } from './types.ts';
import { Verdicts, type TimedVerdict } from './Verdicts.tsx';

interface TimelineSceneProps {
  /** The first and the last are the ends of the axis. Keep the array between frames. */
  readonly ticks: readonly Tick[];
  readonly now: number;
  readonly clock: ClockOptions;
  /** The set, in its own order. */
  readonly jobs: readonly TimedJob[];
  /** Instead of `jobs`, the due times of a set that is too large to name, and how many of them are due. */
  readonly crowd?: { readonly dues: readonly number[]; readonly due: number } | undefined;
  /** Oldest first. */
  readonly claimed: readonly ClaimedJob[];
  readonly worker: { readonly mood: Mood; readonly status: string };
  /** In order, without overlaps. */
  readonly sleeps: readonly Sleep[];
  /** They take the jobs' place, so give them only when none is waiting. */
  readonly verdicts?: readonly TimedVerdict[];
  /** Lets the reader drag each job to a new due time. */
  readonly drag?:
    | (Pick<Drag, 'min' | 'max' | 'step'> & { readonly onChange: (member: string, due: number) => void })
    | undefined;
  /** Draws what the figure adds, behind the jobs. */
  readonly children?: (measures: Measures) => ReactNode;
}

/** In ms. Jobs that are claimed together leave one after another, within `stagger` in all. */
const FALL = { ms: 600, gap: 230, stagger: 460 };

/**
 * Each job waits above its due time, a clock sweeps along the axis, and claimed jobs drop to the worker. List the keys
 * beside it with `KeyList`, because only the figure knows their scores.
 */
export function TimelineScene(props: TimelineSceneProps): ReactNode {
  const { ticks, now, clock, jobs, crowd, claimed, worker, sleeps, verdicts = [], drag, children } = props;
  const { width, height, isNarrow } = useStage();
  const measures = useMemo(
    () => measureTimeline(width, height, isNarrow, [ticks[0]!.time, ticks.at(-1)!.time]),
    [width, height, isNarrow, ticks],
  );
  const { x, tray, header } = measures;
  // While a job is being dragged, it stays under the pointer and the others stay put. They make room when it is let go.
  const [held, setHeld] = useState<Pick<TimedJob, 'member' | 'due'>>();
  const [moved, setMoved] = useState<string>();
  const perches = held ? perchWhileHeld(jobs, held, now, measures) : perchJobs(jobs, now, measures, moved);
  const seats = seatJobs(claimed, measures);
  const firstSeat = findSeat(0, measures);

  const names = claimed.map(({ member }) => member);
  const earlier = useLanded(names, `${names.length} ${names.at(-1)}`);
  const falling = seats.map(({ job }) => job.member).filter((member) => !earlier.includes(member));
  // Straight down as far as the axis, so that a job passes no other.
  const fall: Route = (from, to) => [
    from,
    ...drop({ x: from.x, y: Math.min(Math.max(from.y, measures.axis), to.y) }, to),
  ];
  function moveOf({ member, due }: TimedJob): Move {
    if (member === held?.member) return { instant: true };
    const turn = falling.indexOf(member);
    const delay = turn * Math.min(FALL.gap, FALL.stagger / falling.length);
    if (turn >= 0)
      return { route: fall, ms: FALL.ms, delay, from: { x: x(due), y: measures.axis, scale: 0.4, opacity: 0 } };
    return earlier.includes(member) && !names.includes(member) ? { isCut: true } : { ms: 220 };
  }

  /** Where the falling jobs are when they have gone a share of the way across to their seats. */
  const crossings = (share: number): number[] =>
    seats
      .filter(({ job }) => falling.includes(job.member))
      .map((seat) => x(seat.job.due) * (1 - share) + seat.x * share);
  const due = crowd?.due ?? jobs.filter((job) => job.due <= now).length;
  const [workerX, workerY] = [tray.x + workerWidth(measures) / 2, tray.y + tray.height - (isNarrow ? 35 : 38)];
  const placed = [...seats, ...jobs.flatMap((job) => perches.find((perch) => perch.job === job) ?? [])];
  return (
    <>
      <Clock {...clock} measures={measures} />
      <div aria-hidden="true">
        <Ruler
          ticks={ticks}
          measures={measures}
          crossings={falling.length > 0 ? [0, 0.4, 0.8].flatMap(crossings) : undefined}
        />
        <DueHeading due={due} now={now} measures={measures} />
        {crowd ? (
          <Throng {...crowd} measures={measures} />
        ) : (
          <Pins perches={perches} claimed={claimed} now={now} measures={measures} />
        )}
        {perches.length < jobs.length && (
          <Label x={width / 2} y={header + 2} anchor="middle" backdrop>
            +{jobs.length - perches.length} more
          </Label>
        )}
        <Sleeps sleeps={sleeps} measures={measures} crossings={crossings(2 / 3)} />
        <Tray {...tray} />
        {claimed.length === 0 && (
          <Label x={(tray.x + workerWidth(measures) + width) / 2} y={tray.y + tray.height / 2 - 9} anchor="middle">
            no jobs claimed yet
          </Label>
        )}
        {seats.length < claimed.length && (
          <Label
            x={firstSeat.x + (firstSeat.side ? 18 : 0)}
            y={firstSeat.y - (firstSeat.side ? 30 : 52)}
            anchor="middle"
          >
            <b>+{claimed.length - seats.length}</b>
            <br />
            earlier
          </Label>
        )}
      </div>
      <Worker x={workerX} y={workerY} scale={isNarrow ? 0.6 : 0.7} mood={worker.mood} />
      <Nameplate x={workerX} y={workerY} name="Worker" tone={worker.mood === 'crashed' ? 'lost' : 'muted'}>
        {worker.status}
      </Nameplate>
      {children?.(measures)}
      {placed.map(({ job, look, ...point }) => (
        <Job key={job.member} name={job.member} x={point.x} y={point.y} {...look} move={moveOf(job)}>
          {drag && !names.includes(job.member) && (
            <DragInput
              {...drag}
              label={`Due time of ${job.member}`}
              text={clock.format(job.due)}
              value={job.due}
              scale={x}
              onChange={(time) => {
                setMoved(job.member);
                drag.onChange(job.member, time);
              }}
              onDraggingChange={(isHeld) => setHeld(isHeld ? job : undefined)}
            />
          )}
        </Job>
      ))}
      <Verdicts verdicts={verdicts} now={now} measures={measures} />
    </>
  );
}

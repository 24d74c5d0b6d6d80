import { useMemo, useState, type ReactNode } from 'react';
import {
  drop,
  hop,
  Job,
  Nameplate,
  Tray,
  useLanded,
  Worker,
  type Mood,
  type Move,
  type Route,
} from '../../cast/index.ts';
import { DragInput, type Drag } from '../../DragInput.tsx';
import { Label } from '../../Label.tsx';
import { useStage } from '../../stage-context.ts';
import type { Point } from '../../types.ts';
import { Clock, DueHeading, type ClockOptions } from './Clock.tsx';
import { measureTimeline, type Measures } from './measures.ts';
import { perchJobs, perchWhileHeld } from './perches.ts';
import { Pins } from './Pins.tsx';
import { Ruler, type Tick } from './Ruler.tsx';
import { findSeat, placeWorker, seatJobs, workerWidth } from './seats.ts';
import { ScoreCallout } from './ScoreCallout.tsx';
import { Sleeps } from './Sleeps.tsx';
import { Throng } from './Throng.tsx';
import './timeline.css';
import type { ClaimedJob, HeldJob, Perch, Sleep, TimedJob } from './types.ts';
import { useCallout } from './use-callout.ts';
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
  /** A job that stands at a point of the figure's choosing until it is in the set, and then hops to its due time. */
  readonly unscheduled?: Pick<TimedJob, 'member' | 'detail'> & { readonly at: (measures: Measures) => Point };
  readonly worker: { readonly mood: Mood; readonly status: string };
  /** In order, without overlaps. */
  readonly sleeps: readonly Sleep[];
  /** Deepens the band under the axis, in px, for a figure that draws a sleep itself. */
  readonly extraDepth?: number;
  /** Verdicts are drawn where the jobs stand, so pass one only when no job is waiting nearby. */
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
  const {
    ticks,
    now,
    clock,
    jobs,
    crowd,
    claimed,
    unscheduled,
    worker,
    sleeps,
    extraDepth,
    verdicts = [],
    drag,
    children,
  } = props;
  const { width, height, isNarrow } = useStage();
  const measures = useMemo(
    () => measureTimeline(width, height, isNarrow, [ticks[0]!.time, ticks.at(-1)!.time], extraDepth),
    [width, height, isNarrow, ticks, extraDepth],
  );
  const { x, tray, header } = measures;
  // While a job is being dragged, it stays under the pointer and the others stay put. They make room when it is let go.
  const [held, setHeld] = useState<HeldJob>();
  const [moved, setMoved] = useState<string>();
  const perches = held ? perchWhileHeld(jobs, held, now, measures) : perchJobs(jobs, now, measures, moved);
  const seats = seatJobs(claimed, measures);
  const firstSeat = findSeat(0, measures);

  const names = claimed.map(({ member }) => member);
  const earlier = useLanded(names, `${names.length} ${names.at(-1)}`);
  const falling = seats.map(({ job }) => job.member).filter((member) => !earlier.includes(member));
  // The callout waits until the claimed jobs have landed.
  const [callout, setPointed] = useCallout(jobs, falling.length > 0 ? [] : perches, held, measures);
  const isUnscheduled = ![...jobs, ...claimed].some(({ member }) => member === unscheduled?.member);
  const wasUnscheduled = useLanded(isUnscheduled);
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
    if (member === unscheduled?.member && isUnscheduled !== wasUnscheduled)
      return isUnscheduled ? { isCut: true } : { route: hop(14), ms: FALL.ms };
    return earlier.includes(member) && !names.includes(member) ? { isCut: true } : { ms: 220 };
  }

  /** Where the falling jobs are when they have gone a share of the way across to their seats. */
  const crossings = (share: number): number[] =>
    seats
      .filter(({ job }) => falling.includes(job.member))
      .map((seat) => x(seat.job.due) * (1 - share) + seat.x * share);
  const due = crowd?.due ?? jobs.filter((job) => job.due <= now).length;
  const chip = placeWorker(measures);
  const placed: Omit<Perch, 'boxes'>[] = [
    ...seats,
    ...jobs.flatMap((job) => perches.find((perch) => perch.job === job) ?? []),
  ];
  if (unscheduled && isUnscheduled) {
    const { member, detail, at } = unscheduled;
    const look = { state: 'waiting', scale: measures.jobScale, detail } as const;
    placed.push({ ...at(measures), job: { member, due: now, state: look.state }, look });
  }
  return (
    <>
      <Clock {...clock} measures={measures} />
      <div aria-hidden="true">
        <Ruler
          ticks={ticks}
          measures={measures}
          crossings={falling.length > 0 ? [0, 0.4, 0.8].flatMap(crossings) : undefined}
        />
        <DueHeading due={due} score={clock.score} now={now} measures={measures} />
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
      <Worker {...chip} mood={worker.mood} />
      <Nameplate x={chip.x} y={chip.y} name="Worker" tone={worker.mood === 'crashed' ? 'lost' : 'muted'}>
        {worker.status}
      </Nameplate>
      {children?.(measures)}
      {placed.map(({ job, look, ...point }) => (
        <Job
          key={job.member}
          name={job.member}
          x={point.x}
          y={point.y}
          {...look}
          isCovered={callout?.covered.includes(job)}
          move={moveOf(job)}
        >
          {drag && !names.includes(job.member) && (
            <DragInput
              {...drag}
              label={`Due time of ${job.member}`}
              text={clock.format(job.due)}
              value={job.due}
              scale={x}
              onChange={(time) => {
                setMoved(job.member);
                setHeld((current) => current && { ...current, hasMoved: true });
                drag.onChange(job.member, time);
              }}
              onDraggingChange={(isHeld) => setHeld(isHeld ? job : undefined)}
              onPointedChange={(isPointed) => setPointed(job.member, isPointed)}
            />
          )}
          {callout?.job === job && <ScoreCallout {...callout} />}
        </Job>
      ))}
      <Verdicts verdicts={verdicts} now={now} measures={measures} />
    </>
  );
}

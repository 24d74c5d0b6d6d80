import { drop, Ghost, hop, Job, labelSize, shorten, Trail, type JobState } from '#ui/drawing/cast/index.ts';
import type { Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { findEnding, type Delivery } from './deliveries.ts';
import { sceneryOf, type Layout } from './layout.ts';
import type { Moment, Story } from './story.ts';
import { traitsOf } from './traits.ts';

export interface PartProps {
  readonly story: Story;
  readonly moment: Moment;
  readonly layout: Layout;
}

/** Every job that `add()` has stored, and one for each result of `take()`, with the way that it came. */
export function Jobs({ story, moment, layout: { measures, home, desks } }: PartProps): ReactNode {
  const { jobScale: scale, underside, isNarrow, labelWidth } = measures;
  const { hasLeases, hasSleeps } = traitsOf(story);
  const events = story.events.slice(0, moment.count);
  const deliveries = story.deliveries.filter(({ index }) => index < moment.count);
  const isCrowded = isNarrow && story.jobs.length > 4;
  const missingNote = isCrowded ? 'missed' : 'not taken';
  const isOver = moment === story.moments.at(-1);
  const isTaken = (id: string): boolean => deliveries.some(({ take }) => take.id === id);
  const isMissing = (id = ''): boolean => isOver && story.missing.includes(id);

  // A full tray keeps its latest jobs.
  const seats = new Map(
    desks.flatMap(({ capacity, seat }, side) =>
      deliveries
        .filter(({ take }) => take.actor === story.workers[side])
        .slice(-capacity)
        .map((delivery, index): [Delivery, Point] => [delivery, seat(index)]),
    ),
  );

  /** Where a job was left, if its worker crashed. */
  const findDropped = (delivery: Delivery | undefined): Point | undefined =>
    delivery && events[findEnding(delivery, events)]?.kind === 'crash' ? seats.get(delivery) : undefined;

  function lookOf(
    id: string | undefined,
    note?: string,
    isWrong = false,
  ): { detail: ReactNode; stamp: number | undefined } {
    const arrival = story.jobs.findIndex((job) => job.id === id);
    const priority = story.jobs[arrival]?.priority;
    return {
      detail: isWrong ? (
        <b data-tone="lost">{note}</b>
      ) : priority ? (
        <span data-tone="priority">
          {isCrowded ? 'pri.' : 'priority'} {priority}
        </span>
      ) : (
        note
      ),
      stamp: sceneryOf(story) === 'line' && arrival >= 0 ? arrival + 1 : undefined,
    };
  }

  const isAdded = (id: string, among = events): boolean =>
    among.some((event) => event.kind === 'add' && event.id === id);
  const isInterrupted = (id: string): boolean =>
    !isAdded(id, story.events) && events.some((event) => event.kind === 'crash' && event.during === 'add');
  const waiting = story.jobs
    .filter(({ id }) => !isTaken(id) && (isMissing(id) || isAdded(id) || isInterrupted(id)))
    .map(({ id, due }) => (
      <Job
        key={id}
        name={id}
        {...home(id)}
        {...lookOf(
          id,
          isMissing(id) ? missingNote : isInterrupted(id) ? 'cut off' : undefined,
          isMissing(id) || isInterrupted(id),
        )}
        scale={scale}
        state={isMissing(id) ? 'starved' : isInterrupted(id) ? 'absent' : due <= moment.time ? 'ready' : 'waiting'}
        move={{ from: { scale: 0.2, opacity: 0 } }}
      />
    ));

  const seated = [...seats].map(([delivery, seat]) => {
    const { take, index, earlier, note, fault } = delivery;
    const ending = events[findEnding(delivery, events)]?.kind;
    const isDropped = ending === 'crash' && !fault;
    const isDone = !hasLeases || ending === 'finish';
    const state: JobState = fault ? 'late' : isDropped ? 'lost' : isDone ? 'finished' : 'ready';
    const isBack = deliveries.some((other) => other.earlier === delivery);
    const origin = findDropped(earlier);
    return (
      <Job
        key={take.id !== undefined && !earlier ? take.id : index}
        name={take.id ?? take.reply}
        label={shorten(take.id ?? take.reply, labelWidth + 3, labelSize(isNarrow))}
        {...seat}
        {...(isDropped
          ? lookOf(take.id, isMissing(take.id) && !isBack ? 'stuck' : 'dropped', true)
          : lookOf(take.id, note, Boolean(fault)))}
        scale={scale}
        state={isDropped && isBack ? 'absent' : state}
        move={{ from: origin ?? (take.id ? home(take.id) : { opacity: 0 }), route: origin ? hop(70) : drop, ms: 700 }}
      />
    );
  });

  function drawTrail([{ take, index, earlier, fault }, seat]: [Delivery, Point]): ReactNode {
    const end = { x: seat.x, y: desks[0]!.tray.y - 2 };
    const origin = findDropped(earlier);
    const points = origin
      ? hop(26)({ ...end, x: origin.x + 14 }, end)
      : drop({ x: home(take.id ?? '').x, y: underside + 2 }, end);
    return take.id && <Trail key={index} points={points} tone={fault ? 'lost' : 'due'} />;
  }

  return (
    <>
      {story.jobs.map(({ id }) => isTaken(id) && <Ghost key={id} {...home(id)} scale={scale} />)}
      {/* The worker's sleeps are drawn where the trails would be. */}
      {!hasSleeps && [...seats].map(drawTrail)}
      {[...waiting, ...seated]}
    </>
  );
}

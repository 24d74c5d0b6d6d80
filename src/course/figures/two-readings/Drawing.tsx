import { drop, Ghost, Trail, useEntrance, useIsUnderway, useLanded } from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import { PromotionScene, type DelayedJob, type Place } from '#ui/drawing/scenes/promotion/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { SECOND } from '#lib/time.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { Crowds } from './Crowds.tsx';
import { ALL_JOBS, JOBS_OF, keyOf, URGENT, type TwoReadingsActions, type TwoReadingsState } from './scenario.ts';

export const HEIGHT = { wide: 472, narrow: 424 };
const NAMES = {
  delayed: { delayed: 'score = due time' },
  prioritized: { delayed: 'Before: by due time', set: ['Now: score = priority'] },
};

/**
 * The jobs wait in due order, with `reset` last. When priority becomes the score, they leave the timeline one at a time,
 * most urgent first, and form the line. `reset` crosses the whole stage, and each job leaves its old position behind.
 */
export function Drawing({ frame, isNarrow }: DrawingProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const { reading, size, now, taken } = frame.state;
  const isByTime = reading === 'delayed';
  const members = frame.keys.sortedSet(keyOf(reading));
  const jobs = members.map(({ member }) => ALL_JOBS.get(member)!);
  const isFew = size === 'few';
  const hasLanded = useLanded(`${reading} ${taken.length}`) === `${reading} ${taken.length}`;

  const delayed = (isFew ? JOBS_OF.few : []).map(({ id, due, tier }): DelayedJob => ({
    member: id,
    due: due / SECOND,
    time: { text: clockTime(due).slice(0, isNarrow ? 'hh:mm'.length : undefined) },
    state: due <= now ? 'ready' : 'waiting',
    priority: tier,
    status: isByTime && !taken.includes(id) ? 'delayed' : 'gone',
    trail: id === URGENT ? 'priority' : undefined,
  }));
  const rank = ordinal([...taken, ...jobs.map(({ id }) => id)].indexOf(URGENT) + 1);
  const running = taken.at(-1);
  return (
    <>
      <PromotionScene
        now={now / SECOND}
        clock={isFew ? { format: (second) => clockTime(second * SECOND) } : undefined}
        names={NAMES[reading]}
        delayed={delayed}
        set={isFew && !isByTime ? members.map((entry, index) => ({ ...entry, priority: jobs[index]!.tier })) : []}
        worker={running === undefined ? { mood: 'awake' } : { mood: 'busy', job: { member: running } }}
        marked={URGENT}
        verdict={
          isFew
            ? {
                text: `${URGENT} ${taken.includes(URGENT) ? 'ran' : 'runs'} ${rank}`,
                tone: isByTime ? 'due' : 'priority',
              }
            : undefined
        }
      >
        {(measures, row) => {
          if (!isFew) return <Crowds jobs={jobs} isByTime={isByTime} measures={measures} />;
          const { worker, jobHeight, floor, set, slot } = measures.set;
          const head = isByTime && hasLanded && row.find(({ member }) => member === jobs[0]?.id);
          const exit = { x: worker.x, y: worker.top - 6 - (running ? jobHeight : 0) };
          return (
            <div aria-hidden="true">
              {head && <Trail points={drop({ x: head.x, y: measures.underside + 2 }, exit)} tone="due" />}
              {head && (
                <Label x={set.x + (set.slots * slot) / 2} y={floor - 60} anchor="middle">
                  The earliest job runs first,
                  <br />
                  whatever its priority.
                </Label>
              )}
              {row.map(
                (place, index) =>
                  delayed[index]!.status === 'gone' && (
                    <Departed key={place.member} place={place} height={jobHeight}>
                      {taken.includes(place.member) ? '✓' : ordinal(index + 1)}
                    </Departed>
                  ),
              )}
            </div>
          );
        }}
      </PromotionScene>
      <KeyList
        name={keyOf(reading)}
        label={`Sorted by ${isByTime ? 'due time' : 'priority'}`}
        members={members.slice(0, JOBS_OF.few.length)}
        marks={(_, index) => ({ head: index === 0, due: isByTime && jobs[index]!.due <= now })}
        describe={(_, index) => `${clockTime(jobs[index]!.due)}, priority ${jobs[index]!.tier}`}
      />
      <p className="visually-hidden">
        It is {clockTime(now)}. {running && `The worker has taken ${taken.join(', ')}.`}
      </p>
    </>
  );
}

interface DepartedProps {
  readonly place: Place;
  /** From the job's feet to the top of its name, in px. */
  readonly height: number;
  readonly children: ReactNode;
}

/** The outline and name that a job leaves on the timeline, once it has landed elsewhere. */
function Departed({ place: { member, x, y, look }, height, children }: DepartedProps): ReactNode {
  return (
    !useIsUnderway(useEntrance(), member) && (
      <>
        <Label x={x + (look.nudge ?? 0)} y={y - height} anchor="middle">
          {look.label}
        </Label>
        <Ghost x={x} y={y} scale={look.scale}>
          {children}
        </Ghost>
      </>
    )
  );
}

import { MAIL } from '#engine/queue/index.ts';
import { SECOND } from '#lib/time.ts';
import { stateOnceTaken, stateWhileWaiting, type Mood } from '#ui/drawing/cast/index.ts';
import { KeyList, TimedText } from '#ui/drawing/index.ts';
import { TimelineScene, type ClaimedJob, type Tick, type TimedJob } from '#ui/drawing/scenes/timeline/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { besideProducer, Producer } from './Producer.tsx';
import { DELAY, dueOf, WELCOME_DUE, type WakeUpActions, type WakeUpState } from './scenario.ts';
import { EXTRA_DEPTH, Sleep } from './Sleep.tsx';

export const HEIGHT = { wide: 424, narrow: 380 };

/** The seconds before the sleep leave room for the producer. */
const TICKS: readonly Tick[] = [-2, ...range(WELCOME_DUE + 2)].map((time) => ({
  time,
  label: time >= 0 && time % 2 === 0 ? `${time} s` : undefined,
}));
const CLOCK = { format: (time: number): string => `${time.toFixed(1)} s` };

const WORKER: Partial<Record<WakeUpState['phase'], { readonly mood: Mood; readonly status: string }>> = {
  woken: { mood: 'reading', status: 'woken' },
  claimed: { mood: 'awake', status: 'awake' },
};

const describeLateness = (seconds: number): string => (seconds > 0 ? `${seconds} s late` : 'on time');

/**
 * `audit` hops from the producer to its due time, in the middle of the worker's sleep. Without a wake-up, the clock
 * passes it and it turns red. With one, a bell slides down to the worker, the sleep is cut off, and a shorter one ends
 * exactly under `audit`.
 */
export function Drawing({ frame, time: now, isNarrow }: DrawingProps<WakeUpState, WakeUpActions>): ReactNode {
  const { state, keys } = frame;
  const members = keys.sortedSet(MAIL.delayed);

  const jobs = members.map(({ member, score }): TimedJob => {
    const due = dueOf(score);
    const describe = (time: number): string => (time > due ? `${(time - due).toFixed(1)} s late` : `due at ${due} s`);
    return {
      member,
      due,
      state: stateWhileWaiting((now - due) * SECOND),
      detail: (
        <span data-tone={now > due ? 'lost' : 'due'}>
          <TimedText text={describe} />
        </span>
      ),
    };
  });
  const claimed = state.claimed.map(({ member, due }): ClaimedJob => ({
    member,
    due,
    claimedAt: now,
    state: stateOnceTaken((now - due) * SECOND),
    detail: <span data-tone={now > due ? 'lost' : 'success'}>{describeLateness(now - due)}</span>,
  }));
  const audit = claimed.find(({ member }) => member === 'audit');

  return (
    <>
      <TimelineScene
        ticks={TICKS}
        now={now}
        clock={CLOCK}
        jobs={jobs}
        claimed={claimed}
        unscheduled={{ member: 'audit', detail: !isNarrow && `delay ${DELAY} s`, at: besideProducer }}
        worker={WORKER[state.phase] ?? { mood: 'asleep', status: 'asleep' }}
        sleeps={[]}
        extraDepth={EXTRA_DEPTH}
        verdicts={
          audit
            ? [
                {
                  time: (audit.due + now) / 2,
                  text: describeLateness(now - audit.due),
                  tone: now > audit.due ? 'lost' : 'success',
                },
              ]
            : []
        }
      >
        {(measures) => (
          <>
            <Sleep {...state} now={now} measures={measures} />
            <Producer {...state} measures={measures} />
          </>
        )}
      </TimelineScene>
      <KeyList
        name={MAIL.delayed}
        label="Delayed jobs, earliest first"
        members={members}
        marks={({ score }, rank) => ({ head: rank === 0, due: dueOf(score) <= now })}
        describe={({ score }) => `due at ${dueOf(score)} s`}
      />
      <KeyList name={MAIL.marker} members={keys.sortedSet(MAIL.marker)} />
      <KeyList
        name="claimed"
        members={claimed}
        marks={() => ({ claimed: true })}
        describe={({ due }) => describeLateness(now - due)}
      />
    </>
  );
}
